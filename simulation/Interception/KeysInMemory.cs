using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.Repositories;

namespace SimGraph.Simulation.Interception;

/// <summary>Keeps the keys of data protection for one process, as a container without a volume does.</summary>
internal sealed class KeysInMemory : IXmlRepository
{
    private readonly List<XElement> _keys = [];

    public IReadOnlyCollection<XElement> GetAllElements() => _keys.ConvertAll(static key => new XElement(key));

    public void StoreElement(XElement element, string friendlyName) => _keys.Add(new XElement(element));
}
