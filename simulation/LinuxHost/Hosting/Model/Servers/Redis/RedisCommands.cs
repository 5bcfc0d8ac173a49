using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>Commands with all their words and secrets. Words are binary, so each character of one stands for a byte.</summary>
internal static partial class RedisCommands
{
    // The commands that the server flags as `readonly`, or whose subcommands it does. A recorded conversation has no server to ask, so
    // RedisCommandTests compares this list with the installed one.
    private static readonly FrozenSet<string> ReadOnly = """
        BITCOUNT BITFIELD_RO BITPOS DBSIZE DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO GEODIST GEOHASH GEOPOS GEORADIUSBYMEMBER_RO
        GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS HEXPIRETIME HGET HGETALL HKEYS HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN
        HSTRLEN HTTL HVALS KEYS LCS LINDEX LLEN LOLWUT LPOS LRANGE MEMORY MGET OBJECT PEXPIRETIME PFCOUNT PTTL RANDOMKEY SCAN SCARD SDIFF
        SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO SRANDMEMBER SSCAN STRLEN SUBSTR SUNION TOUCH TTL TYPE XINFO XLEN XPENDING
        XRANGE XREAD XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK
        ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION
        """.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.Ordinal);

    // Modules add any number of commands, such as JSON.GET or FT.SEARCH. JSON.FORGET and FT.DROPINDEX delete.
    [GeneratedRegex(@"\.\w*(?:(?<!FOR)GET|EXISTS|TYPE|KEYS|VALS|LEN|CARD|COUNT|(?<!DROP)INDEX|RANGE|SEARCH|AGGREGATE|INFO)$")]
    private static partial Regex ReadOfModule { get; }

    [GeneratedRegex(
        @"^(?:GET\w*|P?SET\w*|(?:IN|DE)CR\w*|APPEND|STRLEN|P?EXPIRE\w*|PERSIST|P?TTL|TYPE|DELEX|DELIFEQ|BIT(?:COUNT|FIELD|POS)|PFADD"
            + "|GEO(?:ADD|DIST|HASH|POS|SEARCH)"
            + @"|H(?!ELLO)\w+|[LR](?:PUSHX?|POP)|L(?:LEN|RANGE|INDEX|INSERT|POS|REM|SET|TRIM)|JSON\.(?!M[GS]ET|DEBUG)\w+"
            + @"|S(?:ADD|REM|POP|CARD|SCAN|\w*MEMBERS?)|Z(?!\w*STORE|UNION|INTER|DIFF|MPOP)\w+|X(?:ADD|ACK|DEL|LEN|TRIM|\w*RANGE))$")]
    private static partial Regex WithOneKey { get; }

    public static bool OnlyReads(string name) =>
        ReadOnly.Contains(name) || name is "WATCH" or "UNWATCH" or "DISCARD" || ReadOfModule.IsMatch(name);

    public static byte[] Encode(params IEnumerable<string[]> commands) => Encoding.Latin1.GetBytes(string.Concat(
        commands.SelectMany(static words => words.Select(static word => $"${word.Length}\r\n{word}\r\n").Prepend($"*{words.Length}\r\n"))));

    /// <summary>Returns the commands, with their names in upper case. The last may lack words.</summary>
    public static List<string[]> Decode(ReadOnlySpan<byte> request)
    {
        List<string[]> commands = [];
        var reader = new ByteReader(request);
        while (reader.Line() is [(byte)'*', ..])
        {
            List<string> words = [];
            while (reader.Rest is [(byte)'$', ..] && int.TryParse(reader.Line()[1..], CultureInfo.InvariantCulture, out int length))
            {
                string word = Encoding.Latin1.GetString(reader.Take(length));
                reader.Line();
                words.AddRange(reader.IsCut ? [] : [words is [] ? word.ToUpperInvariant() : word]);
            }

            commands.Add([.. words]);
        }

        return commands;
    }

    public static (string User, string Password)? LoginOf(string[] command) => command switch
    {
        ["AUTH", var password] => ("default", password),
        ["AUTH", var user, var password] => (user, password),
        ["HELLO", _, "AUTH" or "auth", var user, var password, ..] => (user, password),
        _ => null,
    };

    /// <summary>Returns none if the keys of any command are unknown.</summary>
    public static DataAccess[] AccessesOf(IEnumerable<string[]> commands)
    {
        List<DataAccess> accesses = [];
        foreach (string[] command in commands)
        {
            if (KeysOf(command) is not { } keys)
            {
                return [];
            }

            accesses.AddRange(keys.Select(key => new DataAccess(RedisValue.SplitName(key).Pattern, KindOf(command[0]))));
        }

        return [.. accesses.Distinct()];
    }

    private static IEnumerable<string>? KeysOf(string[] command) => command switch
    {
        ["MULTI" or "EXEC" or "DISCARD" or "UNWATCH"] => [],
        ["DEL" or "UNLINK" or "EXISTS" or "MGET" or "WATCH" or "TOUCH" or "SINTER" or "SUNION" or "SDIFF" or "PFCOUNT", .. var keys] =>
            keys,
        ["MSET" or "MSETNX", .. var pairs] => pairs.Where(static (_, i) => i % 2 == 0),
        ["RENAME" or "RENAMENX" or "COPY" or "SMOVE" or "LMOVE" or "RPOPLPUSH", var source, var target, ..] => [source, target],
        ["EVAL" or "EVALSHA" or "FCALL", _, var number, .. var rest] =>
            int.TryParse(number, CultureInfo.InvariantCulture, out int count) && count > 0 ? rest.Take(count) : null,
        [var name, var key, ..] when WithOneKey.IsMatch(name) => [key],
        _ => null,
    };

    private static DataAccessKind KindOf(string name) => name switch
    {
        "LPUSH" or "RPUSH" or "XADD" => DataAccessKind.Append,
        "INCR" or "INCRBY" or "INCRBYFLOAT" or "DECR" or "DECRBY" or "HINCRBY" or "HINCRBYFLOAT" => DataAccessKind.Increment,
        "SET" or "SETEX" or "PSETEX" or "MSET" or "HSET" or "HMSET" or "LSET" or "JSON.SET" => DataAccessKind.Replace,

        // Before version 9, the IDistributedCache of ASP.NET Core stores its values with a script.
        "EVAL" or "EVALSHA" => DataAccessKind.Replace,
        _ => OnlyReads(name) ? DataAccessKind.Read : DataAccessKind.Other,
    };
}
