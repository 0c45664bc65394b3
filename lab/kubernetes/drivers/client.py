"""The client for psycopg 3 and asyncpg. The script "run" describes it."""

import asyncio
import contextlib
import itertools
import sys
import time

import asyncpg
import psycopg

INSERT = "insert into kept (n) values ({}) returning id::text"


def with_psycopg(uri: str) -> None:
    with psycopg.connect(uri, autocommit=True) as connection:
        for n in itertools.count():
            with connection.transaction() if n % 2 else contextlib.nullcontext():
                [(row_id,)] = connection.execute(INSERT.format("%s"), (n,)).fetchall()
            print("kept", row_id)
            time.sleep(0.2)


async def with_asyncpg(uri: str) -> None:
    connection = await asyncpg.connect(uri)
    try:
        for n in itertools.count():
            async with connection.transaction() if n % 2 else contextlib.nullcontext():
                row_id = await connection.fetchval(INSERT.format("$1"), n)
            print("kept", row_id)
            await asyncio.sleep(0.2)
    finally:
        connection.terminate()


def main(driver: str, uri: str) -> None:
    while True:
        try:
            if driver == "psycopg":
                with_psycopg(uri)
            else:
                asyncio.run(with_asyncpg(uri))
        except Exception as error:
            print("failed", repr(error))
        time.sleep(1)


main(sys.argv[1], sys.argv[2])
