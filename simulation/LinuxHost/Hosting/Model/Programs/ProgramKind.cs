using SimGraph.Hosting.Native.Processes;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Distinguishes native programs from assemblies.</summary>
internal static class ProgramKind
{
    /// <summary>Whether a resolved program is native code or the folder of an image, and not an assembly.</summary>
    public static bool IsNative(string program)
    {
        if (Directory.Exists(program))
        {
            return true;
        }

        using FileStream file = File.OpenRead(program);
        Span<byte> head = stackalloc byte[ExecutableFile.HeadBytes];
        return ExecutableFile.IsProgram(head[..file.Read(head)]);
    }
}
