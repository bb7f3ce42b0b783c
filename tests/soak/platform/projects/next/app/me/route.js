import { user } from "../../lib/notes";

export const GET = async () => new Response(await user());
