package io.pgbaton.check;

/** A yes, no or unknown answer, with the sentence that states it in the report. */
record Claim(CheckReport.Answer answer, String sentence) {

    static Claim yes(String sentence) {
        return new Claim(CheckReport.Answer.YES, sentence);
    }

    static Claim no(String sentence) {
        return new Claim(CheckReport.Answer.NO, sentence);
    }

    static Claim unknown(String sentence) {
        return new Claim(CheckReport.Answer.UNKNOWN, sentence);
    }
}
