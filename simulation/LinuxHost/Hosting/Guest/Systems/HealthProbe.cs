using System.Globalization;
using System.Text;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>One execution of a <see cref="HealthCheck"/>. It is a kernel task of the checked process, and ends with that process.</summary>
internal sealed class HealthProbe
{
    private const int FirstErrorStatus = 400;
    private const int StatusEnd = 12;
    private const int BufferBytes = 4096;

    /// <param name="replica">A replica whose process is alive.</param>
    /// <param name="check">The check.</param>
    /// <param name="attempt">Selects the port to try, if the check names none.</param>
    public HealthProbe(Replica replica, HealthCheck check, int attempt)
    {
        Process = replica.Process!;
        Process.Kernel.Run("health", _ => check.Command is { } words && Process is NativeProgram native
            ? ExecuteAsync(native, words, check.Timeout) : RunAsync(check, replica.Program, attempt));
    }

    public MachineProgram Process { get; }

    public TimeSpan? EndedAt { get; private set; }

    public bool HasEnded => EndedAt is not null;

    /// <summary>What the address did wrong; null if the check has succeeded or not ended.</summary>
    public string? Failure { get; private set; }

    private static async Task<string?> GetAsync(IConnection connection, Uri address, CancellationToken cancellationToken)
    {
        string request = $"GET {address.PathAndQuery} HTTP/1.1\r\nHost: {address.Authority}\r\nConnection: close\r\n\r\n";
        await connection.WriteAsync(Encoding.ASCII.GetBytes(request), cancellationToken);
        byte[] answer = new byte[BufferBytes];
        int length = 0;
        while (length < StatusEnd && await connection.ReadAsync(answer.AsMemory(length), cancellationToken) is > 0 and var count)
        {
            length += count;
        }

        // The answer starts with "HTTP/1.1 200".
        return length < StatusEnd || !answer.AsSpan().StartsWith("HTTP/"u8)
            || !int.TryParse(answer.AsSpan(StatusEnd - 3, 3), CultureInfo.InvariantCulture, out int status) ? "does not answer with HTTP/1"
            : status >= FirstErrorStatus ? string.Create(CultureInfo.InvariantCulture, $"answers with the status {status}") : null;
    }

    private async Task ExecuteAsync(NativeProgram program, IReadOnlyList<string> words, TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit, program.Platform.Clock);
        var output = new LastLine();
        NativeCommand command = program.Command with { Program = words[0], Arguments = [.. words.Skip(1)] };
        int code = await program.RunAsync(command, output, timeout.Token);
        if (code != 0)
        {
            Failure = timeout.IsCancellationRequested ? "does not end in time"
                : string.Create(CultureInfo.InvariantCulture, $"ends with exit code {code}{output.Quote}");
        }

        EndedAt = program.Machine.World.Now;
    }

    private async Task RunAsync(HealthCheck check, HostedProgram program, int attempt)
    {
        var address = new Uri(check.Address);
        int port = address.Port > 0 ? address.Port : Process.Ports.Numbers is [_, ..] ports ? ports[attempt % ports.Length] : 1;
        using var timeout = new CancellationTokenSource(check.Timeout, Process.Platform.Clock);
        try
        {
            await using IConnection connection = await ConnectAsync(address, port, timeout.Token);
            Failure = address.Scheme == Uri.UriSchemeHttp ? await GetAsync(connection, address, timeout.Token)
                : Preset.OfScheme(address.Scheme) is { } preset
                    ? await preset.ProbeAsync(connection, program.Environment, timeout.Token) : null;
        }
        catch (NetworkException failure)
        {
            Failure = failure.Error == NetworkError.Refused ? "refuses the connection" : "breaks the connection";
        }
        catch (OperationCanceledException)
        {
            Failure = "does not answer in time";
        }

        EndedAt = Process.Machine.World.Now;
    }

    private ValueTask<IConnection> ConnectAsync(Uri address, int port, CancellationToken cancellationToken)
    {
        Machine machine = Process.Machine;
        uint target = address.Host == "[::1]" ? MachineAddresses.LoopbackV6
            : address.IsLoopback || address.Host == "0.0.0.0" ? MachineAddresses.Loopback : MachineAddresses.Of(machine);
        var place = new NetworkAddress(machine.Name, port);
        ConnectAttempt attempt = machine.World.Network.BeginConnect(machine.Process!, place, place)!;
        attempt.Route = new TcpRoute(machine, target, target);
        return attempt.RunAsync(cancellationToken);
    }

    private sealed class LastLine : IProgramOutput
    {
        public string? Quote { get; private set; }

        public void Write(TimeSpan time, string machine, bool isError, string text) =>
            Quote = text.Trim().Split('\n')[^1] is [_, ..] line ? $" ({line})" : Quote;
    }
}
