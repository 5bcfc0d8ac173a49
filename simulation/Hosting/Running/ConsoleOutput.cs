using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Processes;

namespace SimGraph.Hosting.Running;

/// <summary>
/// Prints what hosted programs print, each line after the virtual time in seconds and the name of its machine. Not through <see
/// cref="Console"/>, whose lock a program may hold.
/// </summary>
internal sealed unsafe partial class ConsoleOutput : IProgramOutput
{
    public void Write(TimeSpan time, string machine, bool isError, string text)
    {
        var lines = new StringBuilder();
        foreach (ReadOnlySpan<char> line in text.AsSpan().EnumerateLines())
        {
            lines.Append(CultureInfo.InvariantCulture, $"{time.TotalSeconds,9:0.0000} {machine} | ").Append(line).Append('\n');
        }

        WriteAll(isError ? 2 : 1, lines.ToString());
    }

    /// <summary>Writes a text as it is.</summary>
    public static void WriteAll(int descriptor, string text)
    {
        byte[] bytes = Encoding.UTF8.GetBytes(text);
        fixed (byte* first = bytes)
        {
            nint written = 0;
            while (written < bytes.Length)
            {
                nint count = Write(descriptor, first + written, bytes.Length - written);
                if (count <= 0)
                {
                    return;
                }

                written += count;
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "write")]
    private static partial nint Write(int descriptor, byte* bytes, nint count);
}
