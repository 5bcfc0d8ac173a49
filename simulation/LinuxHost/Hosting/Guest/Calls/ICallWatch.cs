using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Keeps the calls that the connections of one program decode, each with the work that has made it.</summary>
internal interface ICallWatch
{
    /// <summary>The host of the current work; null for the first host of the program.</summary>
    AsyncLocal<HostLife?> Host { get; }

    /// <summary>Whether servers are asked about calls that may hide writes.</summary>
    bool ProbesWrites { get; }

    /// <summary>Receives the server of each new connection, and of all bytes in either direction.</summary>
    Action<Machine>? Contacting { get; }

    ClientLibrary LibraryOf(Type opener);

    void Add(WatchedConnection connection);

    /// <summary>Receives a login to a database. It may block.</summary>
    void OnSession(CallProtocol protocol, Machine server, int port, DatabaseLogin login);

    /// <summary>Receives the call that the current thread is about to send.</summary>
    void Log(RunningCall running, ClientLibrary? library);

    /// <summary>Charges a gap to the owner of a call, or else to that of the current traffic.</summary>
    void AddGap(RunningCall? call, Func<CoverageGap> gap);
}
