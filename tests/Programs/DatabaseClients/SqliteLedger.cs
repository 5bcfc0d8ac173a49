using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;

namespace SimGraph.DatabaseClients;

/// <summary>A server that commits numbered entries, and a client that checks that no acknowledged entry is ever lost.</summary>
internal static class SqliteLedger
{
    private const int Port = 7000;
    private const int FailuresMax = 50;
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Answers each number, after its commit, with the count of entries up to that number.</summary>
    public static async Task ServeAsync(string journalMode, string synchronous)
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        while (true)
        {
            TcpClient client = await listener.AcceptTcpClientAsync();
            new Thread(() => Serve(client, journalMode, synchronous)) { IsBackground = true }.Start();
        }
    }

    public static async Task AuditAsync(string host, int entries)
    {
        for (int next = 1, failures = 0; next <= entries;)
        {
            try
            {
                using var client = new TcpClient();
                await client.ConnectAsync(host, Port).WaitAsync(AnswerTimeout);
                NetworkStream stream = client.GetStream();
                for (byte[] answer = new byte[sizeof(int)]; next <= entries; next++, failures = 0)
                {
                    await stream.WriteAsync(BitConverter.GetBytes(next));
                    await stream.ReadExactlyAsync(answer).AsTask().WaitAsync(AnswerTimeout);
                    if (BitConverter.ToInt32(answer) is var count && count != next)
                    {
                        throw new InvalidDataException($"{next} commits were acknowledged, but the ledger has {count}");
                    }
                }
            }
            catch (Exception exception) when (exception is IOException or SocketException or TimeoutException && ++failures < FailuresMax)
            {
                await Task.Delay(AnswerTimeout);
            }
        }
    }

    private static void Serve(TcpClient client, string journalMode, string synchronous)
    {
        // A failed read also looks like corruption. Real corruption lasts, so the client gives up.
        const int Busy = 5, InputOutput = 10, Corrupt = 11, Full = 13, CannotOpen = 14;
        using var stream = new NetworkStream(client.Client, ownsSocket: true);
        try
        {
            using SqliteConnection database = SqliteChecks.Open("Data Source=ledger.db;Pooling=false");
            database.Run($"pragma synchronous={synchronous}; pragma journal_mode={journalMode}; pragma wal_autocheckpoint=8");
            database.Run("create table if not exists entries(number integer primary key, at, data)");
            if (database.Run("pragma integrity_check") is not "ok" and var damage)
            {
                throw new IOException($"the ledger is damaged: {damage}");
            }

            for (byte[] request = new byte[sizeof(int)]; ;)
            {
                stream.ReadExactly(request);
                int number = BitConverter.ToInt32(request);
                database.Run($"insert or ignore into entries values({number}, datetime('now'), randomblob(500))");
                string count = database.Run($"select count(*) from entries where number <= {number}");
                stream.Write(BitConverter.GetBytes(int.Parse(count, CultureInfo.InvariantCulture)));
            }
        }
        catch (Exception exception)
            when (exception is IOException or SqliteException { SqliteErrorCode: Busy or InputOutput or Corrupt or Full or CannotOpen })
        {
            Console.WriteLine(exception.Message);
        }
    }
}
