using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>A file, folder or link that is not on the simulated disk.</summary>
/// <param name="Status">What <c>stat</c> reports.</param>
/// <param name="Link">The target of a symbolic link.</param>
/// <param name="Open">Opens a file, and returns a new reference to it.</param>
internal sealed record LowerNode(NodeStatus Status, string? Link = null, Func<OpenFile>? Open = null)
{
    public bool IsFolder => Status.Type == NodeStatus.Folder;

    /// <summary>Identifies a real file; null for everything else.</summary>
    public (long Device, long Inode)? Real { get; init; }

    public static LowerNode LinkTo(string target, NodeStatus status) =>
        new(status with { Mode = NodeStatus.Link | NodeStatus.AllPermissions, Length = Encoding.UTF8.GetByteCount(target) }, target);
}
