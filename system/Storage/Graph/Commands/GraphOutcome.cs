using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace SimGraph.Storage.Graph;

/// <summary>
/// The outcome of a command: a result for each operation, or the error of the operation that caused the command to be refused.
/// </summary>
public sealed class GraphOutcome : IEquatable<GraphOutcome>
{
    private readonly OperationResult[] _results;

    private GraphOutcome(OperationResult[] results, GraphError error, int failedOperation)
    {
        _results = results;
        Error = error;
        FailedOperation = failedOperation;
    }

    /// <summary>True if every operation was applied; false if none was.</summary>
    public bool IsApplied => Error == GraphError.None;

    /// <summary>Why the command was refused.</summary>
    public GraphError Error { get; }

    /// <summary>Ordinal of the operation that was refused; 0 when none was.</summary>
    public int FailedOperation { get; }

    /// <summary>
    /// In an outcome that a client returns, a log index whose state includes the command; otherwise 0. It is not encoded or compared.
    /// </summary>
    public ulong Index { get; private init; }

    /// <summary>The results in operation order; empty if the command was refused.</summary>
    public ImmutableArray<OperationResult> Results => ImmutableCollectionsMarshal.AsImmutableArray(_results);

    /// <summary>Creates the outcome of a refused command.</summary>
    public static GraphOutcome Failed(GraphError error, int operation)
    {
        ArgumentOutOfRangeException.ThrowIfEqual((byte)error, (byte)GraphError.None, nameof(error));
        ArgumentOutOfRangeException.ThrowIfNegative(operation);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(operation, GraphLimits.OperationsPerCommandMax);
        return new GraphOutcome([], error, operation);
    }

    /// <summary>Reads an outcome.</summary>
    /// <exception cref="FormatException">The bytes are not a valid encoding of an outcome.</exception>
    public static GraphOutcome Decode(ReadOnlySpan<byte> source)
    {
        CanonicalReader reader = new(source, names: null);
        GraphError error = (GraphError)reader.ReadByte();
        int number = reader.ReadUInt16();
        if (error > GraphError.NotUnique)
        {
            reader.Fail("the error has an unknown kind");
        }

        GraphOutcome outcome;
        if (error != GraphError.None)
        {
            if (number >= GraphLimits.OperationsPerCommandMax)
            {
                reader.Fail("the ordinal of the failed operation is out of range");
            }

            outcome = new GraphOutcome([], error, number);
        }
        else
        {
            if (number is 0 or > GraphLimits.OperationsPerCommandMax || number > reader.Remaining)
            {
                reader.Fail("the number of results is out of range");
            }

            OperationResult[] results = new OperationResult[number];
            for (int i = 0; i < results.Length; i++)
            {
                results[i] = OperationResult.Read(ref reader);
            }

            outcome = Applied(results);
        }

        reader.Finish();
        return outcome;
    }

    public void Encode(IBufferWriter<byte> target)
    {
        CanonicalWriter writer = new(target);
        writer.WriteByte((byte)Error);
        writer.WriteUInt16((ushort)(IsApplied ? _results.Length : FailedOperation));
        foreach (OperationResult result in _results)
        {
            result.Write(ref writer);
        }

        writer.Complete();
    }

    public bool Equals(GraphOutcome? other) => other is not null
        && Error == other.Error && FailedOperation == other.FailedOperation && _results.AsSpan().SequenceEqual(other._results);

    public override bool Equals(object? obj) => Equals(obj as GraphOutcome);

    public override int GetHashCode() => ((int)Error << 16) ^ (FailedOperation + _results.Length);

    public override string ToString() =>
        IsApplied ? $"applied [{string.Join(", ", _results)}]" : $"{Error} at operation {FailedOperation}";

    internal GraphOutcome At(ulong index) => new(_results, Error, FailedOperation) { Index = index };

    /// <summary>Creates the outcome of an applied command. Takes ownership of the array.</summary>
    internal static GraphOutcome Applied(OperationResult[] results) => new(results, GraphError.None, 0);
}
