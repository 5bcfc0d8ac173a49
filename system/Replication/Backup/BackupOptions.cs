using System.Collections.Immutable;
using System.Text;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Backup;

/// <summary>Options for taking a backup, checked by <see cref="Validate"/>.</summary>
public sealed record BackupOptions
{
    /// <summary>The members to try, beginning with the one that has applied the most; one that serves the backup is enough.</summary>
    public required ImmutableArray<NetworkAddress> Addresses { get; init; }

    /// <summary>Name of the cluster; nodes of other clusters refuse the connection.</summary>
    public string ClusterId { get; init; } = "simgraph";

    /// <summary>Folder of the backup on the platform's disk.</summary>
    public string Folder { get; init; } = "backup";

    /// <summary>
    /// Whether the backup may lack acknowledged writes, so that a cluster without a majority can be saved. By default, the leader must
    /// confirm that the member is current.
    /// </summary>
    public bool AllowsStale { get; init; }

    /// <summary>
    /// Whether a member without a leader also contributes the entries that it does not know to be committed; after a restart, those include
    /// acknowledged writes. If the cluster later discards one of them, the backup cannot be continued. Needs <see cref="AllowsStale"/>.
    /// A backup that follows the cluster adds only committed entries.
    /// </summary>
    public bool SavesWholeLog { get; init; }

    /// <summary>Timeout for connecting. Default 5 s.</summary>
    public TimeSpan ConnectLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Timeout for the handshake. Default 5 s.</summary>
    public TimeSpan HandshakeLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Timeout for one request, and for a member to catch up with the leader. Default 30 s.</summary>
    public TimeSpan RequestLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Consecutive failed attempts after which the backup fails. Default 20.</summary>
    public int AttemptsMax { get; init; } = 20;

    /// <summary>Delay after the first failed attempt; doubles up to <see cref="RetryDelayMax"/>, with jitter. Default 50 ms.</summary>
    public TimeSpan RetryDelayMin { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Maximum delay between two attempts. Default 2 s.</summary>
    public TimeSpan RetryDelayMax { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a backup that follows the cluster waits when there are no new entries, and so about how far its end may lag. Default 1 s.
    /// </summary>
    public TimeSpan FollowInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Size at which an entry file is closed and a new one begun. Default 64 MiB.</summary>
    public long FileBytesMax { get; init; } = 64L * 1024 * 1024;

    /// <summary>Largest accepted response. Default 4 MiB.</summary>
    public int FramePayloadMax { get; init; } = FrameFormat.DefaultPayloadMax;

    /// <summary>
    /// The state machine for the test restore that checks a member if the digest at the backup's end is unknown. It must remember as many
    /// sessions as the cluster does. The folder of its tree is ignored.
    /// </summary>
    public StateMachineOptions State { get; init; } = new();

    /// <summary>Simulated backups are small, and would never fill the usual buffer.</summary>
    internal int BufferBytes { get; init; } = Files.BackupFileWriter.DefaultBufferBytes;

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        State.Validate();
        Require(!Addresses.IsDefaultOrEmpty, "Addresses is empty: name at least one member");
        Require(!string.IsNullOrEmpty(ClusterId), "ClusterId is empty");
        Require(
            Encoding.UTF8.GetByteCount(ClusterId) <= HandshakeRequest.ClusterIdBytesMax,
            $"ClusterId is longer than {HandshakeRequest.ClusterIdBytesMax} bytes");
        DiskPath.Check(Folder, allowRoot: true);
        Require(AllowsStale || !SavesWholeLog, "SavesWholeLog needs AllowsStale");
        Require(ConnectLimit > TimeSpan.Zero, "ConnectLimit is not positive");
        Require(HandshakeLimit > TimeSpan.Zero, "HandshakeLimit is not positive");
        Require(RequestLimit > TimeSpan.Zero, "RequestLimit is not positive");
        Require(AttemptsMax >= 1, "AttemptsMax is below 1");
        Require(RetryDelayMin > TimeSpan.Zero, "RetryDelayMin is not positive");
        Require(RetryDelayMax >= RetryDelayMin, "RetryDelayMax is below RetryDelayMin");
        Require(FollowInterval > TimeSpan.Zero, "FollowInterval is not positive");
        Require(FileBytesMax >= 1, "FileBytesMax is below 1");
        Require(FramePayloadMax >= 1024, "FramePayloadMax is below 1 KiB");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"backup options: {message}");
        }
    }
}
