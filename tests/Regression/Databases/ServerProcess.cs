using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Xunit;

namespace SimGraph.Tests.Regression.Databases;

/// <summary>A server in a temporary folder. A shell removes both when its input closes, so also if the tests are killed.</summary>
internal sealed class ServerProcess : IDisposable
{
    private readonly Process _shell;

    /// <param name="script">Starts the server in the background. It gets the program as $1 and the port as $2.</param>
    /// <param name="program">The name of the server's program.</param>
    /// <param name="signal">Ends the server with its children.</param>
    /// <param name="readyText">What the server logs once it accepts connections.</param>
    public ServerProcess(string script, string program, string signal, string readyText)
    {
        Prerequisite.Require(OperatingSystem.IsLinux(), "the tests start database servers only on Linux");
        using (var listener = new TcpListener(IPAddress.Loopback, 0))
        {
            listener.Start();
            Port = ((IPEndPoint)listener.LocalEndpoint).Port;
        }

        string owner = $"""
            exec 2>&1
            folder=$(mktemp -d /tmp/simgraph-db-XXXXXX)
            trap 'rm -rf "$folder"' EXIT
            trap '' INT HUP
            cd "$folder"
            {script}
            exec >/dev/null 2>&1
            read -r _ || kill -{signal} $!
            wait
            """;

        // Neither server runs as root.
        string[] user = Environment.IsPrivilegedProcess ? [Find("runuser"), "-u", "nobody", "--"] : [];
        string[] line = [.. user, "/bin/sh", "-ec", owner, "sh", Find(program), $"{Port}"];
        _shell = Process.Start(new ProcessStartInfo(line[0], line[1..]) { RedirectStandardInput = true, RedirectStandardOutput = true })!;
        var log = new StringBuilder();
        while (_shell.StandardOutput.ReadLine() is { } text)
        {
            log.AppendLine(text);
            if (text.Contains(readyText, StringComparison.Ordinal))
            {
                // A full pipe would block the server.
                _ = _shell.StandardOutput.BaseStream.CopyToAsync(Stream.Null);
                return;
            }
        }

        Dispose();
        Assert.Fail($"{program} has not started:\n{log}");
    }

    public int Port { get; }

    public void Dispose()
    {
        _shell.StandardInput.Close();
        _shell.WaitForExit();
        _shell.Dispose();
    }

    private static string Find(string program)
    {
        const string Debian = "/usr/lib/postgresql";
        string[] versions = Directory.Exists(Debian) ? Directory.GetDirectories(Debian) : [];
        string? path = $"{Environment.GetEnvironmentVariable("PATH")}:/usr/sbin".Split(':')
            .Concat(versions.Select(static one => $"{one}/bin"))
            .Select(folder => Path.Join(folder, program)).FirstOrDefault(File.Exists);
        Prerequisite.Require(path is not null, $"the program {program} is not installed");
        return path;
    }
}
