using System.Buffers;
using System.Numerics;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>
/// <see cref="ArrayPool{T}.Shared"/> of one hosted process. It has the array lengths of the runtime's pool, and also returns arrays with
/// their old content, but never with that of another process.
/// </summary>
internal sealed class ProcessArrayPool<T> : ArrayPool<T>
{
    private const int LengthMin = 16;
    private const int LengthMax = 1 << 30;
    private const int ArraysPerLength = 32;

    private readonly Stack<T[]>?[] _returned = new Stack<T[]>?[BitOperations.Log2(LengthMax) + 1];

    public override T[] Rent(int minimumLength)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(minimumLength);
        if (minimumLength is 0 or > LengthMax)
        {
            return minimumLength == 0 ? [] : new T[minimumLength];
        }

        uint length = BitOperations.RoundUpToPowerOf2((uint)Math.Max(minimumLength, LengthMin));
        return _returned[BitOperations.Log2(length)] is { Count: > 0 } arrays ? arrays.Pop() : new T[length];
    }

    public override void Return(T[] array, bool clearArray = false)
    {
        ArgumentNullException.ThrowIfNull(array);
        if (array.Length is 0 or > LengthMax)
        {
            return;
        }

        if (array.Length < LengthMin || !BitOperations.IsPow2(array.Length))
        {
            throw new ArgumentException("The buffer is not associated with this pool and may not be returned to it.", nameof(array));
        }

        if (clearArray)
        {
            Array.Clear(array);
        }

        Stack<T[]> arrays = _returned[BitOperations.Log2((uint)array.Length)] ??= [];
        if (arrays.Count < ArraysPerLength)
        {
            Caller.Process?.Detector?.Forget(array);
            arrays.Push(array);
        }
    }
}
