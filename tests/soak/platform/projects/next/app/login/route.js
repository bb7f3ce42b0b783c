import { pool } from "../../lib/notes";

export async function POST(request) {
  const form = await request.formData();
  if (form.get("password") !== "Lovelace-1815") return new Response(null, { status: 403 });
  const token = crypto.randomUUID();
  await pool.query("INSERT INTO sessions VALUES ($1, $2)", [token, form.get("name")]);
  return new Response(null, { headers: { "Set-Cookie": `session=${token}; Path=/` } });
}
