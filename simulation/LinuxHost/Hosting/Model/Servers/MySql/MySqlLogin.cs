using System.Security.Cryptography;
using System.Text;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Rules.Protocols.MySql.MySqlPackets;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>Opens the simulator's session, with a password from the environment of the server.</summary>
internal sealed class MySqlLogin(IDatabaseServer server, string user, string password, bool usesTls)
{
    private const byte Utf8 = 45, MoreData = 1, KnownPassword = 3, NeedsPassword = 4;
    private const int PacketBytesMax = 1 << 30;

    private byte[] Cleartext => [.. Encoding.UTF8.GetBytes(password), 0];

    /// <summary>Returns null if the server refuses the user.</summary>
    public static MySqlSession? TryOpen(IDatabaseServer server, string user)
    {
        foreach (string password in server.Passwords("ROOT_PASSWORD"))
        {
            foreach (bool usesTls in (bool[])[false, true])
            {
                var session = new MySqlSession(server.Connect());
                if (new MySqlLogin(server, user, password, usesTls).TryLogIn(session))
                {
                    return session;
                }

                session.Close();
            }
        }

        return null;
    }

    private bool TryLogIn(MySqlSession session)
    {
        var first = new ByteReader(Create(0, session.Receive()));
        if (MySqlGreeting.Read(ref first) is not { } greeting || (usesTls && (greeting.Capabilities & Tls) == 0))
        {
            return false;
        }

        byte[] head = new byte[LoginHeadBytes];
        BitConverter.GetBytes(Version41 | SecureConnection | MultipleStatements | Plugins | (usesTls ? Tls : 0)).CopyTo(head, 0);
        BitConverter.GetBytes(PacketBytesMax).CopyTo(head, sizeof(int));
        head[sizeof(long)] = Utf8;
        if (usesTls)
        {
            session.Send(head);
            session.StartTls();
        }

        byte[] proof = Prove(greeting.Plugin, greeting.Nonce) ?? [];
        byte[] plugin = Encoding.UTF8.GetBytes(greeting.Plugin);
        session.Send([.. head, .. Encoding.UTF8.GetBytes(user), 0, (byte)proof.Length, .. proof, .. plugin, 0]);
        return TryAuthenticate(session);
    }

    private bool TryAuthenticate(MySqlSession session)
    {
        byte[] answer = session.Receive();
        if (answer is [Eof, .. var otherMethod])
        {
            var request = new ByteReader(otherMethod);
            if (Prove(MessageText.Decode(request.Until(0)), [.. request.Until(0)]) is not { } proof)
            {
                return false;
            }

            session.Send(proof);
            answer = session.Receive();
        }

        // MySQL needs the password itself at the first login of a user, and accepts it only encrypted.
        if (answer is [MoreData, NeedsPassword] && usesTls)
        {
            session.Send(Cleartext);
            answer = session.Receive();
        }

        return (answer is [MoreData, KnownPassword] ? session.Receive() : answer) is [Ok, ..];
    }

    private byte[]? Prove(string plugin, byte[] nonce) => server.Compute(() => plugin switch
    {
        "mysql_native_password" => Scramble(HashAlgorithmName.SHA1, prefix: nonce, suffix: []),
        "caching_sha2_password" => Scramble(HashAlgorithmName.SHA256, prefix: [], suffix: nonce),
        "sha256_password" when usesTls => Cleartext,
        _ => null,
    });

    private byte[] Scramble(HashAlgorithmName algorithm, byte[] prefix, byte[] suffix)
    {
        byte[] hash = Hash(Encoding.UTF8.GetBytes(password));
        byte[] mask = Hash([.. prefix, .. Hash(hash), .. suffix]);
        return password.Length == 0 ? [] : [.. hash.Zip(mask, static (one, other) => (byte)(one ^ other))];

        byte[] Hash(byte[] bytes) => CryptographicOperations.HashData(algorithm, bytes);
    }
}
