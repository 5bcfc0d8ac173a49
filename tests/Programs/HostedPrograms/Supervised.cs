using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;

namespace SimGraph.HostedPrograms;

/// <summary>The services of a system whose phases and restarts are tested.</summary>
internal static class Supervised
{
    private const int Port = 8080;

    public static async Task<int> RunAsync(string[] args)
    {
        Console.WriteLine("starts");
        switch (args[0])
        {
            case "serve":
                return await ServeAsync(Seconds(args[1]));
            case "resolve":
                return Resolve(args[1..]);
            case "call":
                return await CallUntilFailureAsync(args[1], rethrows: args[2] == "throw");
            case "volumes":
                UseVolumes();
                return await ServeAsync(TimeSpan.Zero);
            case "hang":
                return await new TaskCompletionSource<int>().Task;
            default:
                await Task.Delay(Seconds(args[1]));
                return args[2] == "throw" ? throw new IOException("thrown on purpose") : int.Parse(args[2], CultureInfo.InvariantCulture);
        }
    }

    private static TimeSpan Seconds(string text) => TimeSpan.FromSeconds(double.Parse(text, CultureInfo.InvariantCulture));

    private static async Task<int> ServeAsync(TimeSpan untilReady)
    {
        using var stop = new CancellationTokenSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            stop.Cancel();
        });
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        long start = TimeProvider.System.GetTimestamp();
        try
        {
            while (true)
            {
                using Socket client = await listener.AcceptSocketAsync(stop.Token);
                if (await client.ReceiveAsync(new byte[1024], stop.Token) > 0)
                {
                    int status = TimeProvider.System.GetElapsedTime(start) < untilReady ? 503 : 200;
                    Console.WriteLine(status);
                    await client.SendAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {status} \r\n\r\n"), stop.Token);
                }
            }
        }
        catch (OperationCanceledException)
        {
            Console.WriteLine("stops");
            return 0;
        }
    }

    // Prints the distinct answers to many lookups of each name.
    private static int Resolve(string[] names)
    {
        foreach (string name in names)
        {
            try
            {
                IEnumerable<string> answers = Enumerable.Range(0, 20).Select(_ => string.Join<IPAddress>('+', Dns.GetHostAddresses(name)));
                Console.WriteLine($"{name} is {string.Join(" or ", answers.Distinct().Order(StringComparer.Ordinal))}");
            }
            catch (SocketException failure)
            {
                Console.WriteLine($"{name} is {failure.SocketErrorCode}");
            }
        }

        return 0;
    }

    private static void UseVolumes()
    {
        Console.WriteLine($"{Environment.GetEnvironmentVariable("HOSTNAME")} {Environment.GetEnvironmentVariable("PWD") ?? "unset"}");
        File.AppendAllText("/simgraph/data/inner/a.txt", "+");
        File.AppendAllText("/simgraph/other.txt", "+");
        string[] files =
        [
            "/simgraph/data/inner/a.txt", "/simgraph/other.txt", "/simgraph/fixed/inner/a.txt", "settings/one.txt",
            Path.Join(AppContext.BaseDirectory, "settings/one.txt"),
        ];
        Console.WriteLine(string.Join(' ', files.Select(File.ReadAllText)));
        File.Delete("/simgraph/data/link");
        Action[] changes =
        [
            static () => File.WriteAllText("/simgraph/fixed/link", "new"),
            static () => File.WriteAllText("/simgraph/fixed/new", "new"),
            static () => File.Delete("/simgraph/fixed/inner/a.txt"),
            static () => File.Move("/simgraph/fixed/inner/a.txt", "/simgraph/fixed/b.txt"),
            static () => File.SetLastWriteTimeUtc("/simgraph/fixed/inner/a.txt", DateTime.UnixEpoch),
            static () => Directory.CreateDirectory("/simgraph/fixed/folder"),
            static () => Directory.Move("/simgraph/fixed/inner", "/simgraph/moved"),
            static () => File.WriteAllText("/simgraph/fixed/scratch/new", "new"),
        ];
        Console.WriteLine(string.Join(' ', changes.Select(static change =>
        {
            try
            {
                change();
                return "done";
            }
            catch (IOException failure) when (failure.Message.Contains("Read-only", StringComparison.Ordinal))
            {
                return "refused";
            }
        })));
    }

    private static async Task<int> CallUntilFailureAsync(string host, bool rethrows)
    {
        try
        {
            while (true)
            {
                new TcpClient(host, Port).Dispose();
                await Task.Delay(TimeSpan.FromSeconds(1));
            }
        }
        catch (SocketException) when (!rethrows)
        {
            return 7;
        }
    }
}
