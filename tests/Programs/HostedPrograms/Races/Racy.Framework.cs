using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Races on arrays that the framework reads or writes, and on references that are replaced.</summary>
internal static partial class Racy
{
    public static Task EncodedIntoBuffer(Cell _)
    {
        byte[] bytes = new byte[32];
        return Twice(() => Convert.ToBase64String(bytes, 0, Encoding.ASCII.GetBytes("tea", 0, 3, bytes, 0)));
    }

    public static Task SortedWhileRead(Cell cell)
    {
        string[] words = ["b", "c", "a"];
        return Both(() => Array.Sort(words, StringComparer.Ordinal), () => cell.Value = words[1].Length);
    }

    public static Task OverlappingCopies(Cell _)
    {
        int[] whole = new int[4];
        int[] source = [1, 2, 3];
        return Both(() => Array.Copy(source, 0, whole, 0, 3), () => Buffer.BlockCopy(source, 0, whole, 8, 8));
    }

    public static Task SummedWhileWritten(Cell cell)
    {
        int[] counts = new int[4];
        return Both(() => counts[3] = 1, () => cell.Value = counts.Sum());
    }

    public static Task SpanOverArray(Cell cell)
    {
        byte[] bytes = new byte[16];
        return Both(
            () => BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(4), -1),
            () => cell.Value = Encoding.ASCII.GetString(bytes.AsSpan(6)).Length);
    }

    public static Task SpanOfStoredMemory(Cell _)
    {
        Memory<int> memory = new int[4];
        return Twice(() => memory.Span[1..].Fill(7));
    }

    public static Task StreamsIntoOneBuffer(Cell _)
    {
        byte[] buffer = new byte[8];
        return Task.WhenAll(Task.Run(ReadAsync), Task.Run(ReadAsync));

        async Task ReadAsync()
        {
            using var stream = new MemoryStream([1, 2, 3]);
            await stream.ReadAtLeastAsync(buffer, minimumBytes: 1);
        }
    }

    public static Task PublishedUnderLock(Cell cell)
    {
        var gate = new Lock();
        int[] numbers = [];
        return Both(Append, () => cell.Value = numbers.Sum());

        void Append()
        {
            lock (gate)
            {
                numbers = [.. numbers, 1];
            }
        }
    }

    public static Task StringPublishedUnderLock(Cell cell)
    {
        var gate = new Lock();
        string token = "first";
        return Both(Renew, () => cell.Value = token.Length);

        void Renew()
        {
            lock (gate)
            {
                token += "+";
            }
        }
    }

    public static Task StructPublishedUnderLock(Cell cell)
    {
        var gate = new Lock();
        ImmutableArray<int> numbers = [];
        return Both(Append, () => cell.Value = numbers.Sum());

        void Append()
        {
            lock (gate)
            {
                numbers = numbers.Add(1);
            }
        }
    }

    public static Task CopiedOutsideLock(Cell _)
    {
        var gate = new Lock();
        int[] numbers = [];
        return Twice(() =>
        {
            int[] longer = [.. numbers, 1];
            lock (gate)
            {
                numbers = longer;
            }
        });
    }

    public static Task ClearedUnderLock(Cell cell)
    {
        var gate = new Lock();
        Cell? current = new();
        return Both(() => Replace(next: null), () => cell.IsReady = current is null);

        void Replace(Cell? next)
        {
            lock (gate)
            {
                current = next;
            }
        }
    }

    public static Task PublishedUnderDifferentLocks(Cell cell) => Twice(() =>
    {
        lock (new List<int>())
        {
            cell = new Cell();
        }
    });

    public static Task BetweenPrintedLines(Cell cell) => Apart(
        () => Console.WriteLine(cell.Value++),
        () =>
        {
            Console.WriteLine();
            cell.Value++;
        });
}
