using System.Text;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>A Redis server that has the users and the passwords that clients name.</summary>
internal sealed class LocalRedis : ILocalServer
{
    // The simulator needs a user of its own once the default user has a password.
    private const string Administrator = "simgraph";

    public int Port => 6379;

    public IReadOnlyList<string> Libraries => ["StackExchange.Redis"];

    public IReadOnlyList<string> Command => ["redis-server", "--user", Administrator, "on", "nopass", "+@all"];

    /// <summary>Each need is an encoded command. A login is the first command of a connection.</summary>
    public string[] NeedsOf(byte[] sent) =>
        RedisCommands.Decode(sent) is [var first, ..] && RedisCommands.LoginOf(first) is var (user, password)
            ? [AddUser(user, password)]
            : [];

    public void Create(IDatabaseServer server, IReadOnlyList<string> needs)
    {
        IServerLink link = server.Connect();
        try
        {
            foreach (string command in needs.Prepend(Encode("AUTH", Administrator, "any")))
            {
                link.Send(Encoding.Latin1.GetBytes(command));
                if (link.Receive("+OK\r\n".Length) is not [(byte)'+', ..])
                {
                    throw new DatabaseException("Redis refuses to add the user");
                }
            }
        }
        finally
        {
            link.Close();
        }
    }

    private static string AddUser(string user, string password) =>
        Encode("ACL", "SETUSER", user, "on", $">{password}", "~*", "&*", "+@all");

    private static string Encode(params string[] words) => Encoding.Latin1.GetString(RedisCommands.Encode(words));
}
