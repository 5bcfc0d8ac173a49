using Microsoft.AspNetCore.Mvc;

namespace SimGraph.Tests.Interception;

[Route("greetings")]
public sealed class GreetingsController : ControllerBase
{
    [HttpGet]
    public IActionResult Get() => Ok("hello");
}
