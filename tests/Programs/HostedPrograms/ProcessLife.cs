using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Reflection;
using System.Runtime.InteropServices;

namespace SimGraph.HostedPrograms;

/// <summary>Prints a process's view of itself, and ends the process in various ways.</summary>
internal static class ProcessLife
{
    /// <summary>Waits until the next machine has started too.</summary>
    public static int Describe(string name)
    {
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Console.WriteLine($"{name} exits");
        Environment.ExitCode = name.Length;
        Thread.Sleep(1_500);
        IEnumerable<string> addresses = NetworkInterface.GetAllNetworkInterfaces()
            .Select(static one => $"{one.Name}={one.GetIPProperties().UnicastAddresses[0].Address}");
        Console.WriteLine(
            $"{Environment.GetCommandLineArgs()[^1]} {Environment.ExitCode} {Assembly.GetEntryAssembly() == typeof(ProcessLife).Assembly} "
            + $"{AppContext.BaseDirectory} {string.Join(' ', addresses)} {Console.ReadLine() ?? "no input"}");
        return 0;
    }

    public static int DescribeNetwork()
    {
        using var client = new TcpClient { NoDelay = true };
        string domain = IPGlobalProperties.GetIPGlobalProperties().DomainName;
        Console.WriteLine($"{client.NoDelay} {client.ReceiveBufferSize} {Dns.GetHostEntry("10.0.0.1").HostName} '{domain}'");
        return 0;
    }

    public static int End(string how)
    {
        var thread = new Thread(() =>
        {
            switch (how)
            {
                case "fail-fast":
                    Environment.FailFast("on purpose");
                    break;
                case "device":
                    File.OpenHandle("/dev/urandom").Dispose();
                    break;
                default:
                    throw new FormatException("thrown on purpose");
            }
        });
        thread.Start();
        thread.Join();
        return 0;
    }

    public static int WatchSignal()
    {
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, static _ => Console.WriteLine("signaled"));
        Thread.Sleep(Timeout.Infinite);
        return 1;
    }
}
