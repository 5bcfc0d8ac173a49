// A session and its worker process exchange lines of JSON over the worker's standard input and output.

using System.Text.Json.Serialization;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly.State;

namespace SimGraph.Soak.Nightly.Workers;

internal enum WorkKind
{
    Explore,

    /// <summary>Explore with one job, and name each seed before its run.</summary>
    ExploreOneByOne,

    /// <summary>Repeat and shrink the failure of the first seed, and write its files. It must be the only work of its process.</summary>
    Explain,
}

internal sealed record WorkerRequest(WorkKind Kind, Turn Turn, int Jobs, TimeSpan RunTimeout, string Folder, ComposeSystem? Compose)
{
    /// <summary>The violation to explain. Its name may be a signature.</summary>
    public Violation? Violation { get; init; }
}

/// <summary>Has one of its members. A seed is followed by more replies.</summary>
internal sealed record WorkerReply(ulong? Seed = null, TurnResult? Result = null, Diagnosis? Diagnosis = null);

[JsonSerializable(typeof(WorkerRequest))]
[JsonSerializable(typeof(WorkerReply))]
internal sealed partial class WorkerProtocol : JsonSerializerContext
{
    /// <summary>Tells a reply from what scenarios print.</summary>
    public const string ReplyPrefix = "simgraph-reply ";

    public const int OutOfMemoryExitCode = 12;
}
