// The unit of change: 1..4096 operations that are applied atomically, as one log entry. Encoded as: version u8, count u16, then kind u8 and
// body of each operation. Rules that do not depend on the state (sizes, references between operations) are checked when a command is built
// and when it is decoded, so that applying it needs to check only the graph.

using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.InteropServices;
using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Graph;

/// <summary>An atomic batch of operations; immutable.</summary>
[LongLived(RetentionReason.Data)]
public sealed class GraphCommand
{
    private const byte Version = 1;
    private const int HeaderBytes = 3;

    // The kind and, for the smallest body, a reference to an earlier operation.
    private const int OperationBytesMin = 4;

    private readonly GraphOperation[] _operations;

    /// <summary>Creates a command and validates its operations.</summary>
    /// <exception cref="ArgumentException">
    /// There are no operations, too many operations or too many bytes, or a reference does not point to an earlier operation that creates
    /// an element of the required kind.
    /// </exception>
    public GraphCommand(params ReadOnlySpan<GraphOperation> operations)
    {
        if (operations.Length is 0 or > GraphLimits.OperationsPerCommandMax)
        {
            throw new ArgumentException(
                $"A command has 1 to {GraphLimits.OperationsPerCommandMax} operations, not {operations.Length}: split it.",
                nameof(operations));
        }

        _operations = operations.ToArray();
        long bytes = HeaderBytes;
        for (int i = 0; i < _operations.Length; i++)
        {
            ArgumentNullException.ThrowIfNull(_operations[i], nameof(operations));
            bytes += 1 + _operations[i].BodyBytes;
            if (IsNotAlone(_operations[i], _operations.Length))
            {
                throw new ArgumentException($"Operation {i} builds an index, so it must be alone in its command.", nameof(operations));
            }

            if (!ReferencesAreValid(_operations, i))
            {
                throw new ArgumentException(
                    $"Operation {i} must refer to an earlier operation that creates an element of the required kind.", nameof(operations));
            }

            if (DeletesUpserted(_operations, i))
            {
                throw new ArgumentException($"Operation {i} deletes the node of an upsert: delete it by its id.", nameof(operations));
            }
        }

        if (bytes > GraphLimits.CommandBytesMax)
        {
            throw new ArgumentException(
                $"The command has {bytes} bytes, the limit is {GraphLimits.CommandBytesMax}: split it.", nameof(operations));
        }
    }

    private GraphCommand(GraphOperation[] decoded) => _operations = decoded;

    public ImmutableArray<GraphOperation> Operations => ImmutableCollectionsMarshal.AsImmutableArray(_operations);

    /// <summary>Reads a command.</summary>
    /// <param name="source">Exactly the bytes of one command.</param>
    /// <param name="names">Interned names to reuse; see <see cref="GraphStore.Names"/>.</param>
    /// <exception cref="FormatException">The bytes are not the canonical encoding of a valid command.</exception>
    public static GraphCommand Decode(ReadOnlySpan<byte> source, NameTable? names = null)
    {
        CanonicalReader reader = new(source, names);
        if (source.Length > GraphLimits.CommandBytesMax)
        {
            reader.Fail("the command is too long");
        }

        if (reader.ReadByte() != Version)
        {
            reader.Fail("the version of the command is unknown");
        }

        int count = reader.ReadUInt16();
        if (count is 0 or > GraphLimits.OperationsPerCommandMax || count > reader.Remaining / OperationBytesMin)
        {
            reader.Fail("the number of operations is out of range");
        }

        GraphOperation[] operations = new GraphOperation[count];
        for (int i = 0; i < count; i++)
        {
            operations[i] = ReadOperation(ref reader);
            if (IsNotAlone(operations[i], count))
            {
                reader.Fail("an operation that must be alone in its command is combined with others");
            }

            if (!ReferencesAreValid(operations, i) || DeletesUpserted(operations, i))
            {
                reader.Fail("a reference is not to an earlier operation that creates an element of the required kind");
            }
        }

        reader.Finish();
        return new GraphCommand(operations);
    }

    public void Encode(IBufferWriter<byte> target)
    {
        CanonicalWriter writer = new(target);
        writer.WriteByte(Version);
        writer.WriteUInt16((ushort)_operations.Length);
        foreach (GraphOperation operation in _operations)
        {
            writer.WriteByte((byte)operation.Kind);
            operation.WriteBody(ref writer);
        }

        writer.Complete();
    }

    public override string ToString() => string.Join("; ", (IEnumerable<GraphOperation>)_operations);

    /// <summary>The kind of the only operation of an encoded command; null if it has several.</summary>
    internal static OperationKind? SoleKindOf(ReadOnlySpan<byte> encoded) =>
        encoded is [Version, 1, 0, var kind, ..] ? (OperationKind)kind : null;

    internal ReadOnlySpan<GraphOperation> AsSpan() => _operations;

    private static GraphOperation ReadOperation(ref CanonicalReader reader)
    {
        OperationKind kind = (OperationKind)reader.ReadByte();
        switch (kind)
        {
            case OperationKind.CreateNode:
                return CreateNode.ReadBody(ref reader);
            case OperationKind.DeleteNode:
                return DeleteNode.ReadBody(ref reader);
            case OperationKind.SetNodeProperty:
                return SetNodeProperty.ReadBody(ref reader);
            case OperationKind.RemoveNodeProperty:
                return RemoveNodeProperty.ReadBody(ref reader);
            case OperationKind.IncrementNodeProperty:
                return IncrementNodeProperty.ReadBody(ref reader);
            case OperationKind.CompareAndSetNodeProperty:
                return CompareAndSetNodeProperty.ReadBody(ref reader);
            case OperationKind.CreateEdge:
                return CreateEdge.ReadBody(ref reader);
            case OperationKind.DeleteEdge:
                return DeleteEdge.ReadBody(ref reader);
            case OperationKind.SetEdgeProperty:
                return SetEdgeProperty.ReadBody(ref reader);
            case OperationKind.AddLabel:
                return AddLabel.ReadBody(ref reader);
            case OperationKind.RemoveLabel:
                return RemoveLabel.ReadBody(ref reader);
            case OperationKind.RemoveEdgeProperty:
                return RemoveEdgeProperty.ReadBody(ref reader);
            case OperationKind.DefineIndex:
                return DefineIndex.ReadBody(ref reader);
            case OperationKind.DropIndex:
                return DropIndex.ReadBody(ref reader);
            case OperationKind.BuildIndex:
                return BuildIndex.ReadBody(ref reader);
            case OperationKind.UpsertNode:
                return UpsertNode.ReadBody(ref reader);
            default:
                reader.Fail("an operation has an unknown kind");
                return null!;
        }
    }

    private static bool IsNotAlone(GraphOperation operation, int operations) =>
        operations > 1 && operation.Kind == OperationKind.BuildIndex;

    /// <summary>
    /// True if each reference of operation <paramref name="at"/> is by id, or to an earlier operation that creates an element of the
    /// required kind.
    /// </summary>
    private static bool ReferencesAreValid(ReadOnlySpan<GraphOperation> operations, int at)
    {
        GraphOperation operation = operations[at];
        return IsCreated(operations, at, operation.NodeReference, OperationKind.CreateNode)
            && IsCreated(operations, at, operation.SecondNodeReference, OperationKind.CreateNode)
            && IsCreated(operations, at, operation.EdgeReference, OperationKind.CreateEdge);
    }

    private static bool IsCreated(
        ReadOnlySpan<GraphOperation> operations, int before, ElementReference? reference, OperationKind creator) =>
        reference?.CreatedByOperation is not { } ordinal || (ordinal < before && Creates(operations[ordinal].Kind, creator));

    private static bool Creates(OperationKind kind, OperationKind creator) =>
        kind == creator || (kind == OperationKind.UpsertNode && creator == OperationKind.CreateNode);

    // The edges of a deleted node are loaded before the command is applied, when the node of an upsert is not known yet.
    private static bool DeletesUpserted(ReadOnlySpan<GraphOperation> operations, int at) =>
        operations[at] is DeleteNode { Node.CreatedByOperation: { } ordinal } && operations[ordinal] is UpsertNode;
}
