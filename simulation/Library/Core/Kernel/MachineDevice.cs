namespace SimGraph.Simulation.Kernel;

/// <summary>A device that reacts to the lifecycle of processes, such as the network or a disk. Called by <see cref="Machine"/>.</summary>
public abstract class MachineDevice
{
    /// <summary>Called when a process has started.</summary>
    protected internal virtual void ProcessStarted(Incarnation process)
    {
    }

    /// <summary>Called when a process has ended, to close its handles and connections according to the kind of exit.</summary>
    protected internal virtual void ProcessEnded(Incarnation process, ProcessExit exit)
    {
    }

    /// <summary>Called when the power fails while no process is running.</summary>
    protected internal virtual void PowerLost(Machine machine)
    {
    }

    /// <summary>Called when the machine is paused (true) or resumed (false).</summary>
    protected internal virtual void PauseChanged(Machine machine, bool paused)
    {
    }

    /// <summary>Called when the machine, which is off, is wiped and gets an empty disk.</summary>
    protected internal virtual void Wiped(Machine machine)
    {
    }
}
