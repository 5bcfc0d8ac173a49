// Changes are found by comparing copies, because keyspace notifications would change the server's settings. So the cost of a trial grows
// with the number of keys.

using System.Globalization;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>The keys of all databases of a server. One script reads them, so that it takes one round trip and is atomic.</summary>
internal sealed class RedisSnapshot
{
    public const int KeysMax = 5000, MebibytesMax = 16;

    /// <summary>The code of the script's error for a server that exceeds those limits.</summary>
    public const string TooLarge = "LARGE";

    // It receives the limits and the digests of the values that are known. A replica only repeats the keys of its primary.
    private const string Script = """
        local function pack(items)
          local parts = {}
          for i, item in ipairs(items) do parts[i] = #item .. ':' .. item end
          return table.concat(parts)
        end
        local function read(key, kind)
          if kind == 'string' then return {redis.call('GET', key)} end
          if kind == 'hash' then return redis.call('HGETALL', key) end
          if kind == 'list' then return redis.call('LRANGE', key, 0, -1) end
          if kind == 'set' then return redis.call('SMEMBERS', key) end
          if kind == 'zset' then return redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end
          local items = {}
          for i, entry in ipairs(kind == 'stream' and redis.call('XRANGE', key, '-', '+') or {}) do
            items[2 * i - 1], items[2 * i] = entry[1], pack(entry[2])
          end
          return items
        end
        local keys, bytes, known, time = tonumber(ARGV[1]), tonumber(ARGV[2]), {}, redis.call('TIME')
        for i = 3, #ARGV do known[ARGV[i]] = true end
        local result = {string.format('%d', time[1] * 1000 + time[2] / 1000)}
        if redis.call('INFO', 'replication'):find('role:slave') then return pack(result) end
        for database in redis.call('INFO', 'keyspace'):gmatch('db(%d+):') do
          redis.call('SELECT', database)
          for _, key in ipairs(redis.call('KEYS', '*')) do
            local dump = redis.call('DUMP', key)
            keys, bytes = keys - 1, bytes - #dump
            if keys < 0 or bytes < 0 then return redis.error_reply('LARGE data') end
            local digest = redis.sha1hex(dump)
            local entry = {database, key, digest, string.format('%d', redis.call('PTTL', key))}
            if not known[digest] then
              local kind = redis.call('TYPE', key).ok
              entry[5], entry[6], entry[7], known[digest] = kind, dump, pack(read(key, kind)), true
            end
            result[#result + 1] = pack(entry)
          end
        end
        return pack(result)
        """;

    private readonly Dictionary<string, RedisValue> _values = [];

    /// <param name="answer">The answer to <see cref="Command"/>.</param>
    /// <param name="known">The snapshot that the command has received.</param>
    public RedisSnapshot(string answer, RedisSnapshot? known)
    {
        string[] parts = Unpack(answer);
        Time = long.Parse(parts[0], CultureInfo.InvariantCulture);
        foreach (string[] entry in parts.Skip(1).Select(Unpack))
        {
            long left = long.Parse(entry[3], CultureInfo.InvariantCulture);
            var key = new RedisKey(Database: entry[0], Name: entry[1], Digest: entry[2], left < 0 ? null : left);
            Keys[key.Place] = key;
            _values[key.Digest] = entry is [_, _, _, _, var type, var dump, var items]
                ? new RedisValue(type, dump, Unpack(items))
                : _values.GetValueOrDefault(key.Digest) ?? known!._values[key.Digest];
        }
    }

    /// <summary>The Unix time of the server, in milliseconds, from which the times to live count.</summary>
    public long Time { get; set; }

    public Dictionary<(string Database, string Name), RedisKey> Keys { get; } = [];

    public static string[] Command(RedisSnapshot? known) =>
        ["EVAL", Script, "0", $"{KeysMax}", $"{MebibytesMax << 20}", .. (known?._values ?? []).Keys];

    /// <summary>Reverses the function <c>pack</c> of the script.</summary>
    public static string[] Unpack(string packed)
    {
        List<string> items = [];
        for (int start = 0; start < packed.Length;)
        {
            int colon = packed.IndexOf(':', start);
            start = colon + 1 + int.Parse(packed.AsSpan(start..colon), CultureInfo.InvariantCulture);
            items.Add(packed[(colon + 1)..start]);
        }

        return [.. items];
    }

    public RedisValue? ValueOf(RedisKey? key) => key is null ? null : _values[key.Digest];
}
