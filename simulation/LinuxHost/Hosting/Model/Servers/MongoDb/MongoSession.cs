using System.Text;
using SimGraph.Rules.Protocols.MongoDb;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>The simulator's own session with one database of MongoDB. Its methods throw <see cref="DatabaseException"/>.</summary>
internal sealed class MongoSession(IDatabaseServer server, string database)
{
    public const string DuplicateKey = "11000", Unauthorized = "13";

    private const string TimeLimitExceeded = "50", AuthenticationFailed = "18";
    private const string UserVariable = "MONGO_INITDB_ROOT_USERNAME", PasswordVariable = "MONGO_INITDB_ROOT_PASSWORD";
    private const int Message = 2013;

    // Five numbers (the length, two identifiers, the operation and its flags), and the kind of the only section.
    private const int HeaderBytes = (5 * sizeof(int)) + 1;

    private readonly IServerLink _link = server.Connect();

    /// <summary>The application's password never crosses the network, so this needs the administrator of the image.</summary>
    public void LogIn()
    {
        Scram scram = server.Compute(() =>
            new Scram(server.Variables.GetValueOrDefault(UserVariable, "root"), server.Passwords("ROOT_PASSWORD")[0]));
        BsonValue challenge = Execute("admin", () =>
        [
            ("saslStart", 1), ("mechanism", "SCRAM-SHA-256"), ("payload", Encoding.UTF8.GetBytes(scram.Greeting)),
            ("options", BsonValue.Of(("skipEmptyExchange", true))),
        ]);
        Execute("admin", () =>
        [
            ("saslContinue", 1), ("conversationId", challenge["conversationId"]!),
            ("payload", Encoding.UTF8.GetBytes(scram.Prove(Encoding.UTF8.GetString(challenge["payload"]!.Payload)))),
        ]);
    }

    public BsonValue Execute(params (string Name, object Value)[] command) => Execute(database, () => command);

    /// <summary>Executes a command that opens a cursor, and returns all its documents.</summary>
    public List<BsonValue> Query(params (string Name, object Value)[] command)
    {
        List<BsonValue> documents = [];
        long size = 0;
        while (command is not [])
        {
            BsonValue answer = Execute(command);
            RowBudget.CheckAnswer(size += answer.Bytes.Length);
            command = server.Compute<(string, object)[]>(() =>
            {
                BsonValue cursor = answer["cursor"] ?? throw new DatabaseException("its server opens no cursor");
                documents.AddRange((cursor["firstBatch"] ?? cursor["nextBatch"])!.Items);
                string collection = cursor["ns"]!.Text![(database.Length + 1)..];
                return cursor["id"] is { Text: not "0" } id ? [("getMore", id), ("collection", collection)] : [];
            });
        }

        return documents;
    }

    public void Close() => _link.Close();

    // The message of an error may quote values.
    private static DatabaseException? ErrorOf(BsonValue answer)
    {
        if ((answer["ok"]?.Text == "1" ? answer["writeErrors"]?["0"] : answer) is not { } error)
        {
            return null;
        }

        string? code = error["code"]?.Text;
        return new DatabaseException($"its server answers with the error {error["codeName"]?.Text ?? code}")
        {
            Code = code,
            IsLocked = code == TimeLimitExceeded,
            Remedy = code is Unauthorized or AuthenticationFailed ? $"Set {UserVariable} and {PasswordVariable} of the server." : null,
        };
    }

    private BsonValue Execute(string target, Func<(string Name, object Value)[]> command)
    {
        _link.Send(server.Compute<byte[]>(() =>
        {
            var body = BsonValue.Of([.. command(), ("$db", target)]);
            int[] header = [HeaderBytes + body.Bytes.Length, 1, 0, Message, 0];
            return [.. header.SelectMany(BitConverter.GetBytes), 0, .. body.Bytes];
        }));
        var answer = new BsonValue(BsonValue.Document, _link.Receive(BitConverter.ToInt32(_link.Receive(HeaderBytes)) - HeaderBytes));
        return server.Compute(() => ErrorOf(answer)) is { } failure ? throw failure : answer;
    }
}
