namespace SimGraph.Soak.Tools.Mutants;

internal enum DefectVerdict
{
    /// <summary>A run revealed the defect, and the unchanged system passes that run.</summary>
    Found,

    /// <summary>No run reveals the defect, but its test fails with it and passes on the unchanged system.</summary>
    FoundByTest,

    /// <summary>No run revealed the defect within the time limit, or its test passes.</summary>
    Survived,

    /// <summary>The defect could not be tried, or the result proves nothing.</summary>
    NotTried,
}
