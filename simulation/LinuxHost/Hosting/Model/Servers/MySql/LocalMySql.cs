using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>A server for clients of MySQL that accepts each login, and has the databases that clients name.</summary>
internal sealed partial class LocalMySql : ILocalServer
{
    public int Port => 3306;

    public IReadOnlyList<string> Libraries => ["MySqlConnector", "MySql.Data"];

    /// <summary>A login has only a hash of its password, so its user cannot be created. TLS would hide its database.</summary>
    public IReadOnlyList<string> Command => ["--skip-grant-tables", "--skip-ssl"];

    [GeneratedRegex(
        """
        (?:^|;) [ \t]* (?:(?<create>create)|drop) \s+ (?:database|schema) \s+ (?:if \s+ (?:not \s+)? exists \s+)?
        (?: `(?<name>(?:[^`]|``)+)` | (?<name>[\w$]+) )
        """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex DatabaseChange { get; }

    public string[] NeedsOf(byte[] sent) => [];

    public (string Name, string Need)? DatabaseOf(byte[] sent)
    {
        if (!MySqlPackets.IsLogin(sent))
        {
            return null;
        }

        var decoder = new MySqlDecoder();
        ByteReader client = new(sent), server = new([]);
        decoder.Read(ref client, ref server, []);
        string? name = decoder.Login?.Database;
        return name is null or "" or "mysql" or "sys" or "information_schema" or "performance_schema" ? null
            : (name, $"create database if not exists `{name.Replace("`", "``", StringComparison.Ordinal)}`");
    }

    public IEnumerable<(string Name, bool IsCreated)> DatabaseChangesIn(byte[] sent) =>
        sent is not [_, _, _, 0, MySqlPackets.Query, .. var query] ? []
            : from change in DatabaseChange.Matches(Encoding.UTF8.GetString(query))
              select (change.Groups["name"].Value.Replace("``", "`", StringComparison.Ordinal), change.Groups["create"].Success);

    public void Create(IDatabaseServer server, IReadOnlyList<string> needs)
    {
        MySqlSession session = MySqlLogin.TryOpen(server, "root") ?? throw new DatabaseException("the server refuses the user root");
        try
        {
            session.Query(string.Join(';', needs));
        }
        finally
        {
            session.Close();
        }
    }
}
