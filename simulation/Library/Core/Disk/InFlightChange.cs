namespace SimGraph.Simulation.Disk;

/// <summary>
/// The effect of an in-flight call, detached from the calling process. It can be applied, partly or fully, to any fork of the image.
/// </summary>
internal abstract class InFlightChange
{
    /// <summary>Applies none, some or all of the change after its process has ended. A choice of zero applies none.</summary>
    /// <param name="image">The image to change.</param>
    /// <param name="copies">Set if the image is a fork of the original one.</param>
    /// <param name="choose">Decides how much takes effect.</param>
    internal abstract void Orphaned(DiskImage image, DiskCopies? copies, DiskChooser choose);
}
