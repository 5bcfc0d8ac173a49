// File.Exists and Directory.Exists return false for every error, even if the entry exists but is inaccessible (no permission, a failing
// device, a symlink loop). A program that trusted them would start from scratch on top of its own data.

namespace SimGraph.Runtime.Production;

/// <summary>Determines whether a path is a file or a folder, following links.</summary>
internal static class FileSystemEntry
{
    /// <summary>True for a file; false for a folder or a missing entry.</summary>
    /// <exception cref="IOException">The entry cannot be inspected.</exception>
    /// <exception cref="UnauthorizedAccessException">Access is denied.</exception>
    internal static bool IsFile(string fullPath) =>
        AttributesOf(fullPath) is { } attributes && !attributes.HasFlag(FileAttributes.Directory);

    /// <summary>True for a folder; false for a file or a missing entry.</summary>
    /// <exception cref="IOException">The entry cannot be inspected.</exception>
    /// <exception cref="UnauthorizedAccessException">Access is denied.</exception>
    internal static bool IsDirectory(string fullPath) =>
        AttributesOf(fullPath) is { } attributes && attributes.HasFlag(FileAttributes.Directory);

    /// <summary>
    /// Like <see cref="IsDirectory"/>, but returns false on errors. Used to explain a failed call, whose own error is then more useful.
    /// </summary>
    internal static bool IsKnownDirectory(string fullPath)
    {
        try
        {
            return IsDirectory(fullPath);
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            return false;
        }
    }

    private static FileAttributes? AttributesOf(string fullPath)
    {
        try
        {
            FileAttributes attributes = File.GetAttributes(fullPath);

            // If a link's target is not a folder or is unreachable, these attributes describe the link itself.
            return attributes.HasFlag(FileAttributes.ReparsePoint) && !attributes.HasFlag(FileAttributes.Directory)
                && File.ResolveLinkTarget(fullPath, returnFinalTarget: true) is { } target
                ? File.GetAttributes(target.FullName)
                : attributes;
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }
}
