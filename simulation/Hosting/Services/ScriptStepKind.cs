using System.Text.Json.Serialization;

namespace SimGraph.Hosting.Services;

/// <summary>What a <see cref="ScriptStep"/> does.</summary>
internal enum ScriptStepKind
{
    Wait,

    /// <summary>Kills the program of the machine, if any, and starts a command. Later restarts use this command.</summary>
    Start,

    /// <summary>Starts a command, and waits until it has succeeded.</summary>
    Run,

    /// <summary>Starts a command that must exit with the failure code.</summary>
    ExpectRefusal,
    Stop,

    /// <summary>Cuts the power, and replaces the disk by an empty one.</summary>
    Wipe,

    [JsonStringEnumMemberName("Disconnect")] // The name in recordings.
    CutOff,
    Inject,

    /// <summary>Ends <see cref="CutOff"/>, <see cref="Inject"/> and <see cref="Suspend"/>.</summary>
    Heal,
    Suspend,

    /// <summary>Cuts all links among some machines, whose names are separated by commas.</summary>
    Partition,

    /// <summary>Ends all partitions.</summary>
    HealNetwork,
}
