using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Servers.MySql;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Hosting.Model.Servers.MySql.MySqlPackets;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>The simulator's own session with MySQL or MariaDB. Its methods throw <see cref="IOException"/>.</summary>
internal sealed class MySqlSession(Func<LoopbackLink> connect, string user, IReadOnlyDictionary<string, string> variables)
{
    private const byte Utf8 = 45, MoreData = 1, FastLogin = 3;
    private const int ReadBytes = 64 * 1024;

    private readonly ArrayBufferWriter<byte> _received = new();
    private LoopbackLink? _link;

    /// <summary>
    /// Uses the password that the variables of the official images give the application's user, or else root. MySQL needs no encryption for
    /// a user that has already logged in.
    /// </summary>
    public void Open()
    {
        string PasswordOf(string name) =>
            variables.FirstOrDefault(one => one.Key == $"MARIADB_{name}" || one.Key == $"MYSQL_{name}").Value ?? string.Empty;

        if (!(user != "root" && TryLogIn(user, PasswordOf("PASSWORD"))) && !TryLogIn("root", PasswordOf("ROOT_PASSWORD")))
        {
            string variable = user == "root" ? "MYSQL_ROOT_PASSWORD" : "MYSQL_PASSWORD";
            throw new IOException($"the login as {user} needs the variable {variable} in the environment of the server");
        }
    }

    /// <summary>Executes statements, and returns the rows of all of them.</summary>
    public List<string?[]> Query(string sql)
    {
        byte[] command = [MySqlPackets.Query, .. Encoding.UTF8.GetBytes(sql)];
        Exchange(command.Length < PayloadMax ? Create(0, command) : throw new IOException("the changed rows are too large"));
        List<string?[]>? rows;
        while ((rows = ReadResults()) is null)
        {
            Exchange([]);
        }

        return rows;
    }

    public void Close() => _link?.Close();

    private static byte[] Scramble(string password, string plugin, byte[] nonce) => Caller.Unsimulated<byte[]>(() =>
    {
        bool isSha2 = plugin == "caching_sha2_password";
        byte[] hash = Hash(Encoding.UTF8.GetBytes(password));
        byte[] mask = Hash(isSha2 ? [.. Hash(hash), .. nonce] : [.. nonce, .. Hash(hash)]);
        return password.Length == 0 ? [] : [.. hash.Zip(mask, static (one, other) => (byte)(one ^ other))];

        byte[] Hash(byte[] bytes) => CryptographicOperations.HashData(isSha2 ? HashAlgorithmName.SHA256 : HashAlgorithmName.SHA1, bytes);
    });

    private static string?[] ValuesOf(byte[] row)
    {
        List<string?> values = [];
        for (var reader = new ByteReader(row); reader.HasMore;)
        {
            (bool isNull, string text) = (reader.Rest[0] == Null, Encoding.UTF8.GetString(reader.Field()));
            values.Add(isNull ? null : text);
        }

        return [.. values];
    }

    private bool TryLogIn(string name, string password)
    {
        Close();
        _link = connect();
        _received.ResetWrittenCount();
        var first = new ByteReader(Create(0, AwaitPacket(0)));
        if (MySqlGreeting.Read(ref first) is not { } greeting)
        {
            return false;
        }

        byte[] head = new byte[LoginHeadBytes], proof = Scramble(password, greeting.Plugin, greeting.Nonce);
        BitConverter.GetBytes(Version41 | SecureConnection | MultipleStatements | Plugins).CopyTo(head, 0);
        head[sizeof(long)] = Utf8;
        Exchange(Create(
            1, [.. head, .. Encoding.UTF8.GetBytes(name), 0, (byte)proof.Length, .. proof, .. Encoding.UTF8.GetBytes(greeting.Plugin), 0]));
        if (AwaitPacket(0) is [Eof, .. var change])
        {
            var other = new ByteReader(change);
            Exchange(Create(3, Scramble(password, MessageText.Decode(other.Until(0)), [.. other.Until(0)])));
        }

        return AwaitPacket(AwaitPacket(0) is [MoreData, FastLogin] ? 1 : 0) is [Ok, ..];
    }

    /// <summary>Returns a packet of the current answer.</summary>
    private byte[] AwaitPacket(int index)
    {
        for (; ; Exchange([]))
        {
            var reader = new ByteReader(_received.WrittenSpan);
            for (int i = 0; i < index; i++)
            {
                reader.Packet();
            }

            if (reader.Packet() is var packet && !reader.IsCut)
            {
                return [.. packet];
            }
        }
    }

    /// <summary>Returns null if the answer is incomplete.</summary>
    private List<string?[]>? ReadResults()
    {
        var reader = new ByteReader(_received.WrittenSpan);
        List<byte[]> rows = [];
        while (MySqlResult.Read(ref reader, []) is var result && !reader.IsCut)
        {
            rows.AddRange(result.Failure is null ? result.Rows : throw new IOException(result.Failure.Split('\'')[0].TrimEnd()));
            if (!result.HasSuccessor)
            {
                return rows.ConvertAll(ValuesOf);
            }
        }

        return null;
    }

    /// <summary>Receives the beginning of the answer to a request, or, without one, more of the current answer.</summary>
    private void Exchange(byte[] request) => _link!.Run(async (connection, cancellation) =>
    {
        if (request is not [])
        {
            _received.ResetWrittenCount();
            await connection.WriteAsync(request, cancellation);
        }

        int count = await connection.ReadAsync(_received.GetMemory(ReadBytes), cancellation);
        _received.Advance(count);
        return count == 0 ? LoopbackLink.Closed : null;
    });
}
