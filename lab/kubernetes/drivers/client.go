// The client for pgx and lib/pq. The script "run" describes it.
package main

import (
	"database/sql"
	"fmt"
	"log"
	"os"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
	_ "github.com/lib/pq"
)

const insert = "insert into kept (n) values ($1) returning id::text"

func write(db *sql.DB, n int) (id string, err error) {
	if n%2 == 0 {
		err = db.QueryRow(insert, n).Scan(&id)
		return id, err
	}
	transaction, err := db.Begin()
	if err != nil {
		return "", err
	}
	defer transaction.Rollback()
	if err = transaction.QueryRow(insert, n).Scan(&id); err != nil {
		return "", err
	}
	return id, transaction.Commit()
}

func session(driver, uri string) error {
	db, err := sql.Open(driver, uri)
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()
	for n := 0; ; n++ {
		id, err := write(db, n)
		if err != nil {
			return err
		}
		fmt.Println("kept", id)
		time.Sleep(200 * time.Millisecond)
	}
}

func main() {
	for {
		fmt.Printf("failed %q\n", session(os.Args[1], os.Args[2]))
		time.Sleep(time.Second)
	}
}
