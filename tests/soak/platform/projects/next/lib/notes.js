import { cookies } from "next/headers";
import pg from "pg";

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on("error", console.error);
export const fileOf = (name) => "uploads/" + name.replace(/\W/g, "");

export async function user() {
  const token = (await cookies()).get("session")?.value ?? "";
  return (await pool.query("SELECT name FROM sessions WHERE token = $1", [token])).rows[0]?.name;
}
