namespace SimGraph.Properties.Consensus;

/// <summary>
/// What a <see cref="CoreStep"/> does. Recordings contain these names. A new kind needs its effect in <see cref="CoreCluster"/>, a row
/// in the table of <see cref="CoreSchedule"/>, its <see cref="StepOperands"/>, and, if it is a fault,
/// a name in <see cref="CoreStepText"/>.
/// </summary>
internal enum CoreStepKind : byte
{
    /// <summary>Nothing happens but the turns of the step.</summary>
    Wait,

    /// <summary>The nodes count a tick. The number says how many more follow, each after the turns of the step.</summary>
    Tick,

    /// <summary>With leases: all clocks advance by a fifth of a tick, and the nodes count a tick that is due.</summary>
    Moment,

    /// <summary>No message arrives until the node's election timeout ends. The other followers stop waiting for their leader.</summary>
    Timeout,

    /// <summary>The random part of the node's next election timeouts is this percentage of its range.</summary>
    Jitter,

    /// <summary>The node runs this number of stages of a Ready, or else all.</summary>
    Work,

    /// <summary>A message arrives. In all steps for messages, the number says how many newer ones of its kind the link has.</summary>
    Deliver,

    /// <summary>A message arrives, and stays in flight.</summary>
    Duplicate,

    Lose,

    /// <summary>An append loses its last entry. Raft lets a leader send any prefix, so a follower must not rely on its batches.</summary>
    Shorten,

    /// <summary>A message is held back until <see cref="Release"/>.</summary>
    Hold,

    /// <summary>A copy of a message that was held back arrives.</summary>
    Release,

    /// <summary>The node learns that its connection to the peer has failed.</summary>
    Unreachable,

    /// <summary>Heals all links, and then cuts those between the nodes and all others.</summary>
    Partition,

    /// <summary>Cuts the links from the node to the peers, in that direction.</summary>
    Cut,

    Heal,

    /// <summary>The node crashes after this number of the writes or messages of its current stage.</summary>
    Crash,

    Start,

    LoseDisk,

    /// <summary>The node crashes, and a bad tail is cut off its log: a torn write, and up to this number of damaged commands.</summary>
    CutLog,

    /// <summary>A client proposes a command, with this number of extra bytes.</summary>
    Write,

    Read,

    /// <summary>Tries a read by lease on every node that believes that it leads.</summary>
    LeaseRead,

    /// <summary>The node takes a snapshot, and keeps this number of the entries that it covers.</summary>
    Snapshot,

    /// <summary>The node is asked to add the peer as a learner, with the number as its priority.</summary>
    Add,

    /// <summary>Here and for a removal, the number 1 forces the change.</summary>
    Promote,

    Remove,

    Transfer,

    Handover,

    /// <summary>The leader steps down, unless its last handover still runs or has found a voter to ask.</summary>
    Resign,

    /// <summary>All faults end, and the cluster must make progress. Here and below, the number 1 means that writes never pause.</summary>
    Recover,

    /// <summary>Only the nodes are connected, and as many more as a quorum needs. They must make progress.</summary>
    RecoverQuorum,

    /// <summary>All nodes run, but links stay cut unless a quorum needs them. A leader must make progress, and stay in office.</summary>
    RecoverPartly,
}
