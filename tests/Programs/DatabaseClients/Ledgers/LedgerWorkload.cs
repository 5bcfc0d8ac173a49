using System.Globalization;
using System.Net.Sockets;
using Npgsql;
using SimGraph.Checks;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Concurrent writers and a final reader. They print a history of the model <c>set</c>, which reveals lost entries.</summary>
internal static class LedgerWorkload
{
    private const int Writers = 2;

    // Scripts wait for this probe. A constant name would be required of every program in this assembly.
    private static readonly string Acknowledged = nameof(Acknowledged).ToLowerInvariant();

    // This program runs only in the simulator, so these are virtual times.
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>The arguments are the kind of server, and <c>read</c> or <c>write</c>. Each writer adds <c>ENTRIES</c> entries.</summary>
    public static Task RunAsync(string[] arguments)
    {
        Func<ILedger> create = arguments[0] switch
        {
            "postgres" => static () => new PostgreSqlLedger(),
            "redis" => static () => new RedisLedger(),
            "nats" => static () => new NatsLedger(),
            "mariadb" => static () => new MariaDbLedger(),
            "mongodb" => static () => new MongoDbLedger(waitsForJournal: Environment.GetEnvironmentVariable("JOURNAL") != "off"),
            "rabbitmq" => static () => new RabbitMqLedger(usesConfirms: Environment.GetEnvironmentVariable("CONFIRMS") != "off"),
            "etcd" => static () => new EtcdLedger(),
            "zookeeper" => static () => new ZooKeeperLedger(),
            "web" => static () => new WebLedger(),
            _ => throw new ArgumentException($"there is no ledger for '{arguments[0]}'"),
        };
        return arguments[1] == "read" ? ReadAsync(create)
            : Task.WhenAll(Enumerable.Range(0, Writers).Select(writer => WriteAsync(create, writer)));
    }

    private static async Task WriteAsync(Func<ILedger> create, int writer)
    {
        int count = int.Parse(Environment.GetEnvironmentVariable("ENTRIES")!, CultureInfo.InvariantCulture);
        ILedger? ledger = null;
        for (int entry = writer * count; entry < (writer + 1) * count; entry++)
        {
            Console.WriteLine($$"""{"process":{{writer}},"type":"invoke","f":"add","value":{{entry}}}""");
            ledger = await RepeatAsync(ledger, create, (open, cancellation) => open.AddAsync(entry, cancellation));
            Console.WriteLine($$"""{"process":{{writer}},"type":"ok","f":"add"}""");
            Check.Reachable(Acknowledged);
        }

        ledger?.Dispose();
    }

    private static async Task ReadAsync(Func<ILedger> create)
    {
        int[] entries = [];
        Console.WriteLine("""{"process":0,"type":"invoke","f":"read"}""");
        using ILedger ledger = await RepeatAsync(null, create, async (open, cancellation) => entries = await open.ReadAsync(cancellation));
        Console.WriteLine($$"""{"process":0,"type":"ok","f":"read","value":[{{string.Join(',', entries)}}]}""");
    }

    /// <summary>Repeats an operation on new connections until it succeeds. Returns the connection on which it did.</summary>
    private static async Task<ILedger> RepeatAsync(ILedger? ledger, Func<ILedger> create, Func<ILedger, CancellationToken, Task> operation)
    {
        for (TimeSpan timeout = AttemptTimeout; ; timeout += AttemptTimeout)
        {
            using var limit = new CancellationTokenSource(timeout);
            try
            {
                if (ledger is null)
                {
                    ledger = create();
                    await ledger.OpenAsync(limit.Token);
                }

                await operation(ledger, limit.Token);
                return ledger;
            }
            catch (Exception failure) when (failure is NpgsqlException or IOException or SocketException or HttpRequestException
                or OperationCanceledException or TimeoutException)
            {
                Console.WriteLine($"An attempt has failed: {failure.Message}");
                ledger?.Dispose();
                ledger = null;
                await Task.Delay(RetryDelay);
            }
        }
    }
}
