// The configuration of a cluster: its voters, its learners and their addresses (dissertation chapter 4). It is the payload of a log entry,
// so its encoding is canonical: equal configurations have equal bytes.
//
// Encoding, little-endian: version u8 (2), flags u8 (1: the cluster has had its UID since its first entry), cluster UID u64, voters u16,
// learners u16, then each voter and each learner, in ascending order of ids: id i32, incarnation u64, priority u8, length of the address
// u16, address in UTF-8. A membership without UID and incarnations is written in version 1, which lacks flags, UID and incarnations.

using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;

namespace SimGraph.Cluster.Consensus;

/// <summary>The members of a cluster. Immutable, with value equality.</summary>
public sealed class Membership : IEquatable<Membership>
{
    /// <summary>Maximum number of voters, and also of learners.</summary>
    public const int VotersMax = 255;

    /// <summary>Longest address in UTF-8 bytes.</summary>
    public const int AddressBytesMax = 300;

    private const byte PlainVersion = 1;
    private const byte IdentifiedVersion = 2;
    private const byte OriginalFlag = 1;
    private const int PlainHeadBytes = 5;
    private const int IdentifiedHeadBytes = 14;
    private const int PlainMemberBytes = 7;
    private const int IdentifiedMemberBytes = 15;
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <param name="voters">The voting members, in any order.</param>
    /// <param name="learners">The members that receive the log but do not vote, in any order.</param>
    /// <param name="cluster">Distinguishes the cluster from others with the same name.</param>
    /// <exception cref="ArgumentException">A node id is duplicated or invalid, or there are too many members.</exception>
    public Membership(IEnumerable<Member> voters, IEnumerable<Member> learners, ClusterUid cluster = default)
    {
        Cluster = cluster;
        Voters = [.. voters.OrderBy(static member => member.Id)];
        Learners = [.. learners.OrderBy(static member => member.Id)];
        Validate(Voters);
        Validate(Learners);
        foreach (Member learner in Learners)
        {
            if (IsVoter(learner.Id))
            {
                throw new ArgumentException($"Membership: node {learner.Id} is named as voter and as learner.");
            }
        }
    }

    /// <summary>Distinguishes the cluster from others with the same name; not known until a leader has generated it.</summary>
    public ClusterUid Cluster { get; }

    /// <summary>The initial membership of a node that joins an existing cluster.</summary>
    public static Membership Empty { get; } = new([], []);

    /// <summary>The voting members, sorted by id.</summary>
    public ImmutableArray<Member> Voters { get; }

    /// <summary>The members that receive the log but do not vote, sorted by id.</summary>
    public ImmutableArray<Member> Learners { get; }

    /// <summary>Voters without addresses, all of the same priority.</summary>
    public static Membership OfVoters(params IEnumerable<NodeId> voters) =>
        new(voters.Select(static id => new Member(id, string.Empty)), []);

    /// <summary>Reads what <see cref="Encode"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are not a membership of a known version.</exception>
    public static Membership Decode(ReadOnlySpan<byte> bytes)
    {
        byte version = bytes.IsEmpty ? (byte)0 : bytes[0];
        bool isIdentified = version == IdentifiedVersion;
        int head = isIdentified ? IdentifiedHeadBytes : PlainHeadBytes;
        if (version is not (PlainVersion or IdentifiedVersion) || bytes.Length < head)
        {
            throw new FormatException(
                $"Membership: {bytes.Length} bytes of version {version}; this program reads versions {PlainVersion} and "
                    + $"{IdentifiedVersion}.");
        }

        ClusterUid cluster = isIdentified ? ReadCluster(bytes) : default;
        int voters = BinaryPrimitives.ReadUInt16LittleEndian(bytes[(head - 4)..]);
        int learners = BinaryPrimitives.ReadUInt16LittleEndian(bytes[(head - 2)..]);
        ReadOnlySpan<byte> rest = bytes[head..];
        Membership read;
        try
        {
            read = new Membership(ReadMembers(ref rest, voters, isIdentified), ReadMembers(ref rest, learners, isIdentified), cluster);
        }
        catch (ArgumentException exception)
        {
            throw new FormatException(exception.Message, exception);
        }

        if (isIdentified && !read.IsIdentified)
        {
            throw new FormatException($"Membership: version {IdentifiedVersion}, but neither a cluster UID nor incarnations.");
        }

        return rest.IsEmpty ? read : throw new FormatException($"Membership: {rest.Length} bytes too many.");
    }

    public byte[] Encode()
    {
        bool isIdentified = IsIdentified;
        int head = isIdentified ? IdentifiedHeadBytes : PlainHeadBytes;
        int length = head;
        foreach (Member member in Voters.Concat(Learners))
        {
            length += (isIdentified ? IdentifiedMemberBytes : PlainMemberBytes) + StrictUtf8.GetByteCount(member.Address);
        }

        byte[] bytes = new byte[length];
        bytes[0] = isIdentified ? IdentifiedVersion : PlainVersion;
        if (isIdentified)
        {
            bytes[1] = Cluster.IsOriginal ? OriginalFlag : (byte)0;
            BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(2), Cluster.Value);
        }

        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(head - 4), (ushort)Voters.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(head - 2), (ushort)Learners.Length);
        WriteMembers(Learners, WriteMembers(Voters, bytes.AsSpan(head), isIdentified), isIdentified);
        return bytes;
    }

    public bool IsVoter(NodeId id) => IndexOf(Voters, id) >= 0;

    /// <summary>Whether a node is a voter or a learner.</summary>
    public bool Contains(NodeId id) => Find(id) is not null;

    /// <summary>The member with an id; null if there is none.</summary>
    public Member? Find(NodeId id)
    {
        int voter = IndexOf(Voters, id);
        if (voter >= 0)
        {
            return Voters[voter];
        }

        int learner = IndexOf(Learners, id);
        return learner >= 0 ? Learners[learner] : null;
    }

    public Membership WithLearner(Member member) => new(Voters, Learners.Add(member), Cluster);

    /// <summary>Returns a copy in which a learner is a voter.</summary>
    public Membership WithPromoted(NodeId id) =>
        new(Voters.Add(Learners[IndexOf(Learners, id)]), Learners.Where(member => member.Id != id), Cluster);

    /// <summary>Returns a copy in which a member has a new address. Its vote and its incarnation are unchanged.</summary>
    public Membership WithAddress(NodeId id, string address)
    {
        Member Move(Member member) => member.Id == id ? member with { Address = address } : member;
        return new Membership(Voters.Select(Move), Learners.Select(Move), Cluster);
    }

    public Membership Without(NodeId id) =>
        new(Voters.Where(member => member.Id != id), Learners.Where(member => member.Id != id), Cluster);

    /// <summary>Returns a copy with a cluster UID, and with incarnations for the members that have none.</summary>
    /// <param name="cluster">Used only if the membership has no UID yet.</param>
    /// <param name="incarnationOf">The incarnation of a member, 0 if it is unknown.</param>
    public Membership WithIdentities(ClusterUid cluster, Func<NodeId, ulong> incarnationOf)
    {
        Member Identify(Member member) => member.Incarnation == 0 ? member with { Incarnation = incarnationOf(member.Id) } : member;
        return new Membership(Voters.Select(Identify), Learners.Select(Identify), Cluster.IsKnown ? Cluster : cluster);
    }

    public bool Equals(Membership? other) =>
        other is not null && Cluster == other.Cluster && Voters.AsSpan().SequenceEqual(other.Voters.AsSpan())
            && Learners.AsSpan().SequenceEqual(other.Learners.AsSpan());

    public override bool Equals(object? obj) => Equals(obj as Membership);

    public override int GetHashCode() => HashCode.Combine(Voters.Length, Learners.Length);

    public override string ToString() => $"voters {string.Join(' ', Voters.Select(static member => member.Id))}" +
        (Learners.IsEmpty ? string.Empty : $" learners {string.Join(' ', Learners.Select(static member => member.Id))}");

    private bool IsIdentified => Cluster.Value != 0 || Voters.Concat(Learners).Any(static member => member.Incarnation != 0);

    private static ClusterUid ReadCluster(ReadOnlySpan<byte> bytes)
    {
        ulong value = BinaryPrimitives.ReadUInt64LittleEndian(bytes[2..]);
        return bytes[1] <= ((uint)value == 0 ? 0 : OriginalFlag)
            ? new ClusterUid(value, bytes[1] == OriginalFlag)
            : throw new FormatException($"Membership: unknown flags {bytes[1]}.");
    }

    private static int IndexOf(ImmutableArray<Member> members, NodeId id)
    {
        int low = 0;
        int high = members.Length - 1;
        while (low <= high)
        {
            int middle = (low + high) / 2;
            int order = members[middle].Id.CompareTo(id);
            if (order == 0)
            {
                return middle;
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return -1;
    }

    private static void Validate(ImmutableArray<Member> members)
    {
        if (members.Length > VotersMax)
        {
            throw new ArgumentException(
                $"Membership: {members.Length} members; at most {VotersMax} voters and as many learners are allowed.");
        }

        for (int i = 0; i < members.Length; i++)
        {
            Member member = members[i];
            if (member.Id.Value < 1)
            {
                throw new ArgumentException($"Membership: {member.Id} is not a node id; ids begin at 1.");
            }

            if (i > 0 && members[i - 1].Id == member.Id)
            {
                throw new ArgumentException($"Membership: node {member.Id} is named twice.");
            }

            if (StrictUtf8.GetByteCount(member.Address) > AddressBytesMax)
            {
                throw new ArgumentException($"Membership: the address of node {member.Id} is longer than {AddressBytesMax} bytes.");
            }
        }
    }

    private static List<Member> ReadMembers(ref ReadOnlySpan<byte> rest, int count, bool isIdentified)
    {
        int head = isIdentified ? IdentifiedMemberBytes : PlainMemberBytes;
        var members = new List<Member>();
        for (int i = 0; i < count; i++)
        {
            int length = rest.Length < head ? int.MaxValue : BinaryPrimitives.ReadUInt16LittleEndian(rest[(head - 2)..]);
            if (length > rest.Length - head)
            {
                throw new FormatException($"Membership: ends within member {i + 1} of {count}.");
            }

            var id = new NodeId(BinaryPrimitives.ReadInt32LittleEndian(rest));
            if (i > 0 && id <= members[i - 1].Id)
            {
                throw new FormatException($"Membership: node {id} is not in ascending order.");
            }

            ulong incarnation = isIdentified ? BinaryPrimitives.ReadUInt64LittleEndian(rest[sizeof(int)..]) : 0;
            members.Add(new Member(id, StrictUtf8.GetString(rest.Slice(head, length)), rest[head - 3], incarnation));
            rest = rest[(head + length)..];
        }

        return members;
    }

    private static Span<byte> WriteMembers(ImmutableArray<Member> members, Span<byte> target, bool isIdentified)
    {
        int head = isIdentified ? IdentifiedMemberBytes : PlainMemberBytes;
        foreach (Member member in members.AsSpan())
        {
            int length = StrictUtf8.GetBytes(member.Address, target[head..]);
            BinaryPrimitives.WriteInt32LittleEndian(target, member.Id.Value);
            if (isIdentified)
            {
                BinaryPrimitives.WriteUInt64LittleEndian(target[sizeof(int)..], member.Incarnation);
            }

            target[head - 3] = member.Priority;
            BinaryPrimitives.WriteUInt16LittleEndian(target[(head - 2)..], (ushort)length);
            target = target[(head + length)..];
        }

        return target;
    }
}
