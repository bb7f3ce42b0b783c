import { readFile, writeFile } from "fs/promises";
import { fileOf, user } from "../../../lib/notes";

export const GET = async (_, { params }) => new Response(await readFile(fileOf((await params).name)));

export async function POST(request, { params }) {
  if (!(await user())) return new Response(null, { status: 403 });
  const { name } = await params;
  await writeFile(fileOf(name), await request.text());
  return new Response("/files/" + name);
}
