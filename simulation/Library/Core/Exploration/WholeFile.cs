using System.Text;

namespace SimGraph.Simulation.Exploration;

/// <summary>Replaces a file atomically. A write that fails, as on a full disk, keeps the old file and leaves nothing behind.</summary>
internal static class WholeFile
{
    public static void Write(string path, string text, UnixFileMode? mode = null) => Write(path, Encoding.UTF8.GetBytes(text), mode);

    /// <summary>Without a mode, the file keeps its permissions. Several threads and processes may write the same file.</summary>
    public static void Write(string path, byte[] bytes, UnixFileMode? mode = null)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        string temporary = $"{path}.{Path.GetRandomFileName()}.tmp";
        try
        {
            File.WriteAllBytes(temporary, bytes);
            mode ??= new FileInfo(path) is { Exists: true, LinkTarget: null } old ? old.UnixFileMode : null;
            if (!OperatingSystem.IsWindows() && mode is { } permissions)
            {
                File.SetUnixFileMode(temporary, permissions);
            }

            File.Move(temporary, path, overwrite: true);
        }
        finally
        {
            File.Delete(temporary);
        }
    }
}
