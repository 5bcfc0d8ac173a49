using System.Collections;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting;

/// <summary>
/// The services that a scenario has added together. As a list, for faults, it has the machines that were running when all had started: no
/// job that has completed, and no service that starts on demand.
/// </summary>
public sealed class ServiceMachines : IReadOnlyList<Machine>
{
    private readonly ServiceMachine[] _services;
    private readonly Machine[] _running;

    internal ServiceMachines(ServiceMachine[] services, Machine[] running) => (_services, _running) = (services, running);

    /// <inheritdoc/>
    public int Count => _running.Length;

    /// <inheritdoc/>
    public Machine this[int index] => _running[index];

    /// <summary>Finds a service by its name. Several replicas are <c>NAME-1</c>, <c>NAME-2</c> and so on.</summary>
    /// <exception cref="KeyNotFoundException">There is no such machine.</exception>
    public ServiceMachine this[string name] => Array.Find(_services, service => service.Machine.Name == name)
        ?? throw new KeyNotFoundException(
            $"there is no machine '{name}'; there are: {string.Join(", ", _services.Select(static one => one.Machine.Name))}");

    /// <inheritdoc/>
    public IEnumerator<Machine> GetEnumerator() => _running.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
