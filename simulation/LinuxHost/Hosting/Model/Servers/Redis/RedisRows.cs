using System.Globalization;
using System.Text;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>The keys of all databases of a Redis or Valkey server. It logs in as the application has.</summary>
internal sealed class RedisRows(IDatabaseServer server, DatabaseLogin login) : IMarkedDatabase
{
    // The clock advances while the server reads its keys.
    private const int ToleranceMilliseconds = 50;

    // A stream with groups of consumers is only emptied, because the application may not create them again.
    private const string RemoveStream = """
        if #redis.call('XINFO', 'GROUPS', KEYS[1]) > 0 then return redis.call('XTRIM', KEYS[1], 'MAXLEN', 0) end
        return redis.call('DEL', KEYS[1])
        """;

    private IServerLink? _link;
    private RedisSnapshot? _marked;

    public string Name => server.Name;

    public bool IsOptional => true;

    public bool MayBeCache => true;

    private RedisSnapshot Marked => _marked!;

    public bool Adopt(DatabaseLogin other) => true;

    public bool Mark()
    {
        _marked = Read();
        return true;
    }

    public List<RowChange> ReadChanges()
    {
        RedisSnapshot present = Read();
        return server.Compute(() => (
            from pair in Pair(present)
            let hasExpired = pair.Now is null && Marked.Time + pair.Old!.Milliseconds <= present.Time + ToleranceMilliseconds
            where pair.Old?.Digest != pair.Now?.Digest && !hasExpired
            let key = pair.Now ?? pair.Old!
            from row in RedisValue.Compare(key.Database, key.Name, Marked.ValueOf(pair.Old), present.ValueOf(pair.Now))
            select row with { Life = key.Life }).ToList());
    }

    public List<TimeSpan> ReadLifetimes()
    {
        RedisSnapshot present = Read();
        return server.Compute(() => (
            from pair in Pair(present)
            where pair.Now?.Milliseconds < TimeSpan.MaxValue.TotalMilliseconds
            let shift = present.Time + pair.Now!.Milliseconds - (Marked.Time + pair.Old?.Milliseconds)
            where pair.Old?.Digest != pair.Now!.Digest || shift is not (> -ToleranceMilliseconds and < ToleranceMilliseconds)
            select TimeSpan.FromMilliseconds(pair.Now!.Milliseconds!.Value)).ToList());
    }

    /// <summary>Each key gets the time to live that it had at the mark, so that late trials begin like early ones.</summary>
    public void Restore()
    {
        RedisSnapshot present = Read();
        Execute(() =>
        [
            .. from pair in Pair(present)
               let undo = Undo(pair.Old, pair.Now, present)
               where undo is not []
               group undo by (pair.Now ?? pair.Old!).Database into database
               from command in database.Prepend(["SELECT", database.Key])
               select command,
        ]);
        Marked.Time = present.Time;
    }

    public bool DropCreatedTables() => false;

    public void Close()
    {
        _link?.Close();
        _link = null;
    }

    // The text of an error may quote arguments.
    private static DatabaseException ErrorOf(string code) => code == RedisSnapshot.TooLarge
        ? new($"it has more than {RedisSnapshot.KeysMax} keys or {RedisSnapshot.MebibytesMax} MiB")
            { Code = code, Remedy = "Let the test use fewer keys." }
        : new($"its server answers {code}")
            { Code = code, Remedy = "Let the application's user run EVAL, INFO, KEYS, DUMP and RESTORE on all keys." };

    private string[] Undo(RedisKey? old, RedisKey? now, RedisSnapshot present)
    {
        if (old is null)
        {
            return present.ValueOf(now)!.Type == "stream" ? ["EVAL", RemoveStream, "1", now!.Name] : ["DEL", now!.Name];
        }

        string deadline = ((present.Time + old.Milliseconds) ?? 0).ToString(CultureInfo.InvariantCulture);
        if (old.Digest != now?.Digest)
        {
            return ["RESTORE", old.Name, deadline, Marked.ValueOf(old)!.Dump, "REPLACE", "ABSTTL"];
        }

        if (old.Milliseconds is not null)
        {
            return ["PEXPIREAT", old.Name, deadline];
        }

        return now.Milliseconds is null ? [] : ["PERSIST", old.Name];
    }

    private IEnumerable<(RedisKey? Old, RedisKey? Now)> Pair(RedisSnapshot present) => Marked.Keys.Keys.Union(present.Keys.Keys)
        .OrderBy(static place => place.Database, StringComparer.Ordinal).ThenBy(static place => place.Name, StringComparer.Ordinal)
        .Select(place => (Marked.Keys.GetValueOrDefault(place), present.Keys.GetValueOrDefault(place)));

    private RedisSnapshot Read()
    {
        bool wasConnected = _link is not null;
        try
        {
            string answer = Execute(() => [RedisSnapshot.Command(_marked)]);
            return answer is [] ? throw ErrorOf("nothing") : server.Compute(() => new RedisSnapshot(answer, _marked));
        }
        catch (DatabaseException failure) when (wasConnected && failure.Code is null)
        {
            // A server with the setting "timeout" closes idle connections.
            return Read();
        }
    }

    /// <summary>Returns the last answer if that is a string, and else nothing.</summary>
    private string Execute(Func<List<string[]>> create)
    {
        List<string[]> commands = server.Compute(create);
        if (_link is null && login.Password is { } password)
        {
            commands.Insert(0, login.User == "default" ? ["AUTH", password] : ["AUTH", login.User, password]);
        }

        try
        {
            _link ??= server.Connect();
            _link.Send(server.Compute(() => RedisCommands.Encode(commands)));

            // A server without a password refuses AUTH, but then accepts the other commands.
            return commands.ConvertAll(command => Receive(_link, mayFail: command[0] == "AUTH")).LastOrDefault(string.Empty);
        }
        catch (DatabaseException)
        {
            Close();
            throw;
        }
    }

    private static string Receive(IServerLink link, bool mayFail)
    {
        var text = new StringBuilder();
        while (link.Receive(1) is [not (byte)'\n' and var next])
        {
            text.Append((char)next);
        }

        return text.ToString().TrimEnd() switch
        {
            ['-', .. var error] when !mayFail => throw ErrorOf(error.Split(' ')[0]),
            ['$', .. var digits] when int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int length) =>
                Encoding.Latin1.GetString(link.Receive(length + "\r\n".Length), 0, length),
            _ => string.Empty,
        };
    }
}
