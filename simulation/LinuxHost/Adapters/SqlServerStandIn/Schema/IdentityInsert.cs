using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace SimGraph.SqlServerStandIn.Schema;

/// <summary>Translates <c>SET IDENTITY_INSERT</c>, with which many applications insert their initial rows.</summary>
internal static partial class IdentityInsert
{
    [GeneratedRegex(
        """\bSET\s+IDENTITY_INSERT\s+(?:(?:\[(?<name>[^\]]+)\]|"?(?<name>(?>\w+))"?)\.*)+\s+(?:(?<on>ON)|OFF)\b\s*;?""",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Statement { get; }

    public static string Translate(string sql, IModel model) => Statement.Replace(sql, statement =>
    {
        string[] names = [.. statement.Groups["name"].Captures.Select(static part => part.Value)];
        ITable? table = model.GetRelationalModel().Tables.Where(one => one.Name.Equals(names[^1], StringComparison.OrdinalIgnoreCase))
            .MaxBy(one => names.Contains(one.Schema ?? "dbo", StringComparer.OrdinalIgnoreCase));
        return table is null ? statement.Value : Switch(Quoted.Name(table.Schema, table.Name), statement.Groups["on"].Success);
    });

    // SQL Server continues after the highest key, whether or not the application switches the option off again.
    private static string Switch(string table, bool isOn) => $"""
        CREATE OR REPLACE FUNCTION continue_identity() RETURNS trigger LANGUAGE plpgsql AS $$
        DECLARE counter regclass := pg_get_serial_sequence(TG_RELID::regclass::text, TG_ARGV[0]);
        BEGIN
          PERFORM setval(counter, greatest((to_jsonb(NEW) ->> TG_ARGV[0])::bigint, pg_sequence_last_value(counter), 1));
          RETURN NEW;
        END $$;
        DROP TRIGGER IF EXISTS continue_identity ON {table};
        DO $$
        DECLARE
          target regclass := {Quoted.Text(table)};
          counted name := (SELECT attname FROM pg_attribute WHERE attrelid = target AND attidentity <> '');
        BEGIN
          EXECUTE format('ALTER TABLE %s ALTER %I SET GENERATED {(isOn ? "BY DEFAULT" : "ALWAYS")}', target, counted);
          EXECUTE format(
            'CREATE TRIGGER continue_identity BEFORE INSERT ON %s FOR EACH ROW EXECUTE FUNCTION continue_identity(%L)', target, counted);
        END $$;
        """;
}
