using System.Text.Json.Serialization;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting;

/// <summary>A service of a <see cref="HostedSystem"/>.</summary>
/// <param name="Name">The host name of the service.</param>
/// <param name="Program">The program that each replica runs.</param>
public sealed partial record HostedService(string Name, HostedProgram Program)
{
    /// <summary>Several replicas are the machines <c>NAME-1</c>, <c>NAME-2</c> and so on. The name resolves to all of them.</summary>
    public int Replicas { get; init; } = 1;

    /// <summary>Further host names.</summary>
    public IReadOnlyList<string> Aliases { get; init; } = [];

    /// <summary>What must be the case before the service first starts.</summary>
    public IReadOnlyList<ServiceDependency> DependsOn { get; init; } = [];

    /// <summary>Whether the program starts again after it has ended by itself. After a fault, it always does.</summary>
    public RestartPolicy Restart { get; init; }

    /// <summary>Null if the service is healthy once it listens on a port, or has been running for a few seconds.</summary>
    public HealthCheck? Health { get; init; }

    /// <summary>The folders and files that do not belong to the program's image.</summary>
    public IReadOnlyList<ServiceVolume> Volumes { get; init; } = [];

    /// <summary>
    /// The folder of the program in its container. <see cref="Volumes"/> below it also appear next to the program, and in the folder in
    /// which it starts. Defaults to <c>/app</c>.
    /// </summary>
    public string ImageFolder { get; init; } = "/app";

    /// <summary>
    /// The folder of the container in which its programs start, instead of <see cref="HostedProgram.WorkingFolder"/>. If it is set,
    /// <see cref="ImageFolder"/> stands for the folder of the running program, and leads to its files.
    /// </summary>
    public string? WorkingFolder { get; init; }

    /// <summary>How long a graceful stop may take. Defaults to 30 seconds.</summary>
    public TimeSpan StopTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The number of the signal that requests a graceful stop of a native program. Defaults to SIGTERM, which is 15.</summary>
    public int StopSignal { get; init; } = SignalNames.Terminate;

    /// <summary>
    /// The official image, such as <c>postgres:15</c>, for which the installed <see cref="Program"/> stands in; null if there is none.
    /// <see cref="PostgreSql"/>, <see cref="Redis"/> and <see cref="Nats"/> create such services.
    /// </summary>
    public string? Image { get; init; }

    /// <summary>
    /// The PostgreSQL service whose streaming replica this one is, until a <see cref="StepAction.Promote"/>. It starts with a copy of that
    /// service's initial data.
    /// </summary>
    public string? StandbyOf { get; init; }

    /// <summary>Whether random faults affect its machines, their disks and their clocks. The network may fail for every service.</summary>
    public bool IsUnreliable { get; init; }

    /// <summary>Another build, to which runs upgrade the replicas one after the other.</summary>
    public HostedProgram? Upgrade { get; init; }

    /// <summary>Whether only a <see cref="HostedScript"/> starts the service.</summary>
    public bool StartsOnDemand { get; init; }

    /// <summary>Exit codes that are no violation during the faults, because the program uses them to give up in an orderly way.</summary>
    public IReadOnlyList<int> ToleratedExitCodes { get; init; } = [];

    /// <summary>Whether the leak check leaves out this service.</summary>
    public bool MayLeak { get; init; }

    /// <summary>
    /// Whether its .NET programs run as native programs, so that their native libraries are simulated too. They are then slower, and
    /// are not checked for leaks, races or exceptions of handlers. Their calls of <c>SimGraph.Checks</c> do nothing.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNative { get; init; }

    /// <summary>The state with which the machine of an image starts. The driver adds it before the runs.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal FirstBoot? FirstBoot { get; init; }

    /// <summary>The real folder of the image's locale, if this machine lacks it. The driver adds it before the runs.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? LocaleFolder { get; init; }

    /// <summary>The ports through which tests reach its first replica.</summary>
    [JsonInclude]
    internal IReadOnlyList<PublishedPort> Ports { get; init; } = [];
}
