namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Attaches values to the objects of a program, and keeps none of those alive.</summary>
internal interface IObjectTable<T>
    where T : class
{
    IEnumerable<T> Values { get; }

    T? Find(object subject);

    void Add(object subject, T value);
}
