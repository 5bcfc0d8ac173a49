using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>Counts what one machine has asked of another in a run. It does not affect the run.</summary>
internal sealed class MachineTraffic(Machine client, Machine server)
{
    private const int StatusPosition = 9;

    public Machine Client => client;

    public Machine Server => server;

    /// <summary>Whether either side has sent bytes on a connection.</summary>
    public bool HasData { get; set; }

    public long Requests { get; set; }

    /// <summary>By the first digit of their HTTP/1 status. Position 0 has those of other protocols.</summary>
    public long[] Answers { get; } = new long[6];

    /// <summary>The datagrams that a socket has received.</summary>
    public long Datagrams { get; set; }

    public long FailedConnects { get; private set; }

    /// <summary>The port of the latest failed connect.</summary>
    public int FailedPort { get; private set; }

    public void CountFailedConnect(int port) => (FailedConnects, FailedPort) = (FailedConnects + 1, port);

    public void CountAnswer(ReadOnlySpan<byte> head)
    {
        bool isHttp = head.StartsWith("HTTP/1."u8) && head.Length > StatusPosition && (char)head[StatusPosition] is >= '1' and <= '5';
        Answers[isHttp ? head[StatusPosition] - '0' : 0]++;
    }
}
