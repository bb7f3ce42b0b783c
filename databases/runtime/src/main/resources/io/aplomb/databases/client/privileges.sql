-- Prints the statements that grant what the owner has granted in this database, and revoke what it has revoked from PUBLIC.
-- Each statement does nothing in a database that lacks its object.
SET search_path = '';
WITH objects (prefix, object, columns, owner, acl) AS (
  SELECT '', CASE relkind WHEN 'S' THEN 'SEQUENCE ' ELSE 'TABLE ' END || oid::regclass, '', relowner, relacl FROM pg_class
  UNION ALL
  SELECT '', 'TABLE ' || c.oid::regclass, format(' (%I)', attname), relowner, attacl
  FROM pg_attribute JOIN pg_class c ON c.oid = attrelid WHERE NOT attisdropped
  UNION ALL SELECT '', format('SCHEMA %I', nspname), '', nspowner, nspacl FROM pg_namespace
  UNION ALL SELECT '', 'ROUTINE ' || oid::regprocedure, '', proowner, proacl FROM pg_proc
  UNION ALL SELECT '', 'TYPE ' || oid::regtype, '', typowner, typacl FROM pg_type
  UNION ALL
  SELECT 'ALTER DEFAULT PRIVILEGES ' || CASE defaclnamespace WHEN 0 THEN '' ELSE format('IN SCHEMA %s ', defaclnamespace::regnamespace) END,
         CASE defaclobjtype WHEN 'r' THEN 'TABLES' WHEN 'S' THEN 'SEQUENCES' WHEN 'f' THEN 'FUNCTIONS' WHEN 'T' THEN 'TYPES'
                            WHEN 'n' THEN 'SCHEMAS' ELSE 'LARGE OBJECTS' END,
         '', defaclrole, defaclacl
  FROM pg_default_acl
), owned AS (
  SELECT * FROM objects WHERE acl IS NOT NULL AND pg_has_role(owner, 'USAGE')
), statements (position, text) AS (
  SELECT 1, format('%sREVOKE ALL ON %s FROM PUBLIC', prefix, object) FROM owned WHERE columns = ''
  UNION ALL
  SELECT 2, format('%sGRANT %s%s ON %s TO %s%s', prefix, privilege_type, columns, object,
                   CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
  FROM owned, aclexplode(nullif(acl, '{}')) WHERE grantee <> owner
)
SELECT format('DO %L;', format('BEGIN %s; EXCEPTION WHEN undefined_table OR undefined_column OR undefined_function OR undefined_object '
                               'OR invalid_schema_name OR wrong_object_type THEN NULL; END', text))
FROM statements ORDER BY position;
