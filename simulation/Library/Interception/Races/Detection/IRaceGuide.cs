namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Makes threads of an application meet that its test keeps apart. The code of the test is not written for that.</summary>
internal interface IRaceGuide
{
    /// <summary>Called before an access of the application. Returns a wait for the calling thread, or null.</summary>
    Action? Reach(PendingAccess access);

    /// <summary>Called for a fake, and for an object that a fake or a mock uses.</summary>
    void OnUseByTest(object subject);

    /// <summary>Whether one of the threads that it is about has made an access at this site.</summary>
    bool HasVisited(string site);

    /// <summary>Whether a race on this object is a defect of the application. Null stands for a static field.</summary>
    bool Blames(object? owner);
}
