using System.Net.Sockets;
using SimGraph.SoakScenarios;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>Lets a test see and hold the runs of other processes. Each run connects to a socket, and waits until it is closed.</summary>
internal sealed class RunGate : IDisposable
{
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly List<Socket> _held = [];

    public RunGate(SoakProject project)
    {
        _listener.Bind(new UnixDomainSocketEndPoint(project.PathOf(LedgerScenario.GateSocket)));
        _listener.Listen();
    }

    /// <summary>The profile and the seed of each run that has begun.</summary>
    public HashSet<string> Seen { get; } = [];

    /// <summary>Waits until this many runs are in progress, and holds them.</summary>
    public async Task HoldAsync(int runs, CancellationToken cancellation)
    {
        while (_held.Count < runs)
        {
            Socket run = await _listener.AcceptAsync(cancellation);
            _held.Add(run);
            using var reader = new StreamReader(new NetworkStream(run));

            // The process of a killed worker can end before it has sent its line.
            if (await reader.ReadLineAsync(CancellationToken.None) is { } line)
            {
                Seen.Add(line);
            }
        }
    }

    /// <summary>Lets each worker make this many runs, in step with the others, and holds the next ones.</summary>
    public async Task StepAsync(int workers, int runs, CancellationToken cancellation)
    {
        for (int i = 0; i <= runs; i++)
        {
            Release();
            await HoldAsync(workers, cancellation);
        }
    }

    /// <summary>Lets all runs pass until a task has ended.</summary>
    public async Task PassUntilAsync(Task end, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Task passing = StepAsync(workers: 1, int.MaxValue, stop.Token);
        await Task.WhenAny(end, passing);
        await stop.CancelAsync();
        await passing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await end.WaitAsync(cancellation);
    }

    public void Dispose()
    {
        Release();
        _listener.Dispose();
    }

    private void Release()
    {
        _held.ForEach(static run => run.Dispose());
        _held.Clear();
    }
}
