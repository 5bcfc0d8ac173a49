using System.Text;

namespace SimGraph.Simulation.Exploration.Processes;

/// <summary>Sends a message as one marked line among other output. JSON would cost a short process more time than its runs.</summary>
internal static class BinaryLine
{
    private const string Mark = "simgraph-repeat ";

    public static void Write(Stream output, Action<BinaryWriter> write)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes, Encoding.UTF8);
        write(writer);
        output.Write(Encoding.ASCII.GetBytes($"\n{Mark}{Convert.ToBase64String(bytes.ToArray())};\n"));
        output.Flush();
    }

    /// <summary>Returns null if the input ends without a whole message.</summary>
    public static T? Read<T>(TextReader input, Func<BinaryReader, T> read)
        where T : class
    {
        while (input.ReadLine() is { } line)
        {
            if (line.StartsWith(Mark, StringComparison.Ordinal) && line.EndsWith(';'))
            {
                using var reader = new BinaryReader(new MemoryStream(Convert.FromBase64String(line[Mark.Length..^1])));
                return read(reader);
            }
        }

        return null;
    }

    public static void WriteList<T>(BinaryWriter writer, IReadOnlyList<T> items, Action<T> write)
    {
        writer.Write(items.Count);
        foreach (T item in items)
        {
            write(item);
        }
    }

    public static T[] ReadList<T>(BinaryReader reader, Func<T> read) => [.. Enumerable.Range(0, reader.ReadInt32()).Select(_ => read())];
}
